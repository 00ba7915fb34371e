import type { Page } from 'playwright/test';
import { ClusterPage } from '../../support/cluster.ts';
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

test('dragging the timeline or the playback position moves the clock', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.skipUntilHeadline(/^S\d is the leader of term 1/);
  const visibleState = async () => [
    await cluster.clock.innerText(),
    await cluster.eventCount(),
    await cluster.serverStates(),
  ];

  await test.step('after a drag in the timeline, End restores the latest state', async () => {
    const latestState = await visibleState();
    const time = async () => Number.parseFloat(await cluster.clock.innerText());
    const end = await time();
    const timeline = page.getByRole('region', { name: 'Timeline: the history of each server' });
    const row = (await timeline.getByRole('row').last().boundingBox())!;
    const nowLabelBox = (await timeline.getByText('Now', { exact: true }).first().boundingBox())!;
    /** Returns the point that is this many pixels left of the current time. */
    const pointBefore = (pixels: number): Point => ({
      x: nowLabelBox.x + nowLabelBox.width / 2 - pixels,
      y: row.y + row.height / 2,
    });
    const seenTimes: number[] = [];
    await drag(page, [pointBefore(40), pointBefore(80), pointBefore(140)], async () => {
      const before = seenTimes.at(-1) ?? end;
      await expect.poll(time).toBeLessThan(before);
      seenTimes.push(await time());
    });
    await page.keyboard.press('End');
    await expect.poll(visibleState).toEqual(latestState);
  });

  await test.step('revisiting a time with the playback position shows the same state', async () => {
    const slider = cluster.playbackControls.getByRole('slider', { name: 'Time' });
    const { x, y, width, height } = (await slider.boundingBox())!;
    const pointAt = (fraction: number): Point => ({ x: x + fraction * width, y: y + height / 2 });
    const sliderValue = async () => Number(await slider.getAttribute('aria-valuenow'));
    const end = Number(await slider.getAttribute('aria-valuemax'));
    const msPerSliderUnit = (Number.parseFloat(await cluster.clock.innerText()) * 1000) / end;
    expect(msPerSliderUnit).toBeCloseTo(1, 1);

    const fractions = [0.1, 0.2, 0.3, 0.2, 0.1];
    const sliderValues: number[] = [];
    const states: unknown[] = [];
    await drag(page, [pointAt(0), ...fractions.map(pointAt)], async () => {
      const before = sliderValues.at(-1) ?? 0;
      await expect.poll(sliderValue).not.toBe(before);
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      sliderValues.push(await sliderValue());
      states.push(await visibleState());
    });
    expect(sliderValues[0]).toBeLessThan(sliderValues[1]!);
    expect(sliderValues[1]).toBeLessThan(sliderValues[2]!);
    expect(sliderValues.slice(3)).toEqual([sliderValues[1], sliderValues[0]]);
    expect(states.slice(3)).toEqual([states[1], states[0]]);
  });
});
