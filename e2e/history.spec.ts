import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import { checkHistory, readHistory } from '../src/linearizability/index.ts';
import { Cluster } from './cluster.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test.ts';

const STALE = 'Stale read: C1 gets x=1, but x is 2';
const barsOf = (page: Page): Locator => page.getByRole('grid', { name: 'What the clients asked and were told' });

async function openStaleRead(page: Page): Promise<Cluster> {
  const cluster = new Cluster(page);
  await page.goto('./#stale-read');
  await expect(page.getByRole('img', { name: 'Linearizability holds' })).toBeVisible();
  await cluster.tab('Safety').click();
  await cluster.button('Go to the wrong answer ahead').click();
  await expect(cluster.headline).toHaveText(STALE);
  return cluster;
}

test('a stale read: the two operations that prove it, its cure, and the way back', async ({ page }) => {
  const cluster = await openStaleRead(page);
  const conflict = page.getByRole('list', { name: 'The operations that no order explains' }).getByRole('listitem');
  await expect(conflict).toHaveText([/C2 sets x to 2 and has its answer/, /C1 asks for x and gets 1/]);
  await expect(
    page.getByRole('region', { name: 'Safety properties' }).getByRole('img', { name: /holds$/ }),
  ).toHaveCount(5);

  const wrong = barsOf(page).getByRole('gridcell', { name: /gets 1, from .* Conflicts with: C2 sets x to 2/ });
  await expect(wrong).toBeAttached();
  await barsOf(page).getByRole('rowheader', { name: 'C1' }).press('End');
  await expect(wrong).toBeFocused();
  await expectAccessible(page);

  await cluster.button('Replay with ReadIndex').press('Enter');
  await expect(page.getByRole('list', { name: 'Operations that wait' })).toContainText('C1 asks for x and waits');
  await expect(cluster.tab('Safety')).toBeFocused();
  await expect(page.getByRole('img', { name: 'Linearizability holds' })).toBeVisible();
  await expectAccessible(page);

  await page.keyboard.press('Control+z');
  await expect(cluster.headline).toHaveText(STALE);
  await cluster.button(/^Space-time/).click();
  await expect(cluster.button('Fit causes')).toBeVisible();
  await expect(wrong).toBeAttached();
});

test('a stretch is judged by itself, and the saved history has the verdict of the page', async ({ page }) => {
  const cluster = await openStaleRead(page);
  const length = page.getByRole('textbox', { name: 'Only the last' });
  await length.fill('soon');
  await length.press('Enter');
  await expect(page.getByText('Give a number of milliseconds above 0.')).toBeVisible();
  await length.fill('50 ms');
  await length.press('Enter');
  await expect(page.getByText(/^From [\d.]+ to [\d.]+ s: not linearizable\.$/)).toBeVisible();

  await cluster.button('Share').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    cluster.button('Client history (JSONL)').click(),
  ]);
  const read = readHistory(await readFile(await download.path(), 'utf8'));
  expect(read.ok && checkHistory(read.operations)).toMatchObject({ conflict: { kind: 'staleRead', key: 'x' } });
});
