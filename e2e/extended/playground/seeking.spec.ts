import type { Page } from 'playwright/test';
import { Cluster } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Drags the mouse from the first point through the others, and calls `onStop` at each of them. */
async function drag(page: Page, [first, ...points]: readonly Point[], onStop: () => Promise<void>): Promise<void> {
  await page.mouse.move(first!.x, first!.y);
  await page.mouse.down();
  for (const { x, y } of points) {
    await page.mouse.move(x, y, { steps: 8 });
    await onStop();
  }
  await page.mouse.up();
}

test('dragging the playback position moves the clock, and revisiting a time shows the same state', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  await cluster.skipUntil(/^S\d is the leader of term 1/);
  const slider = page.getByRole('region', { name: 'Whole run' }).getByRole('slider');
  const { x, y, width, height } = (await slider.boundingBox())!;
  const at = (fraction: number): Point => ({ x: x + fraction * width, y: y + height / 2 });
  const value = async () => Number(await slider.getAttribute('aria-valuenow'));
  const shown = async () => [await cluster.clock.innerText(), await cluster.eventCount(), await cluster.serverStates()];
  const end = Number(await slider.getAttribute('aria-valuemax'));
  const perPixel = (Number.parseFloat(await cluster.clock.innerText()) * 1000) / end;
  expect(perPixel).toBeCloseTo(1, 1);

  const fractions = [0.02, 0.05, 0.09, 0.05, 0.02];
  const clocks: number[] = [];
  const states: unknown[] = [];
  await drag(page, [at(0), ...fractions.map(at)], async () => {
    const before = clocks.at(-1) ?? 0;
    await expect.poll(value).not.toBe(before);
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    clocks.push(await value());
    states.push(await shown());
  });
  expect(clocks[0]).toBeLessThan(clocks[1]!);
  expect(clocks[1]).toBeLessThan(clocks[2]!);
  expect(clocks.slice(3)).toEqual([clocks[1], clocks[0]]);
  expect(states.slice(3)).toEqual([states[1], states[0]]);
});

test('dragging the timeline moves the clock, and End restores the latest state', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  await cluster.skipUntil(/^S\d is the leader of term 1/);
  const shown = async () => [await cluster.clock.innerText(), await cluster.eventCount(), await cluster.serverStates()];
  const latestState = await shown();
  const time = async () => Number.parseFloat(await cluster.clock.innerText());
  const end = await time();
  const timeline = page.getByRole('region', { name: 'Timeline: the history of each server' });
  const row = (await timeline.getByRole('row').last().boundingBox())!;
  const now = (await timeline.getByText('Now', { exact: true }).first().boundingBox())!;
  /** The point `back` pixels before the current time. */
  const pointBefore = (back: number): Point => ({ x: now.x + now.width / 2 - back, y: row.y + row.height / 2 });
  const seen: number[] = [];
  await drag(page, [pointBefore(40), pointBefore(80), pointBefore(140)], async () => {
    const before = seen.at(-1) ?? end;
    await expect.poll(time).toBeLessThan(before);
    seen.push(await time());
  });
  await page.keyboard.press('End');
  await expect.poll(shown).toEqual(latestState);
});
