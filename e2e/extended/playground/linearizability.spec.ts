import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import { readHistory } from '../../../src/formats/history-file/reader.ts';
import { checkHistory } from '../../../src/linearizability/index.ts';
import { Cluster } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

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

test('the six ways stand side by side, and each leads to its run', async ({ page }) => {
  const cluster = await openStaleRead(page);
  await cluster.button('Compare all six ways').click();
  const rows = page.getByRole('dialog').getByRole('row');
  const [stale, right] = [/gets 1: stale.*not linearizable/, /gets 2 after \d+ ms linearizable/];
  await expect(rows).toHaveText([/C1 reads x at/, stale, stale, right, right, right, right]);
  await expect(rows.nth(2)).toContainText('This run');
  await expectAccessible(page);
  await cluster.button('Replay with reads by lease').press('Enter');
  await expect(page.getByRole('heading', { name: 'One order explains all answers' })).toBeInViewport();
  await cluster.button('Compare all six ways').click();
  await expect(rows.nth(5)).toHaveText(/^Lease.*This run$/);
});

test('a stretch is judged by itself, and the saved history has the verdict of the page', async ({ page }) => {
  const cluster = await openStaleRead(page);
  await cluster.button('Check a stretch…').click();
  const dialog = page.getByRole('dialog');
  const [from, to] = ['From', 'To'].map((name) => dialog.getByRole('textbox', { name })) as [Locator, Locator];
  const check = async (field: Locator, text: string) => {
    await field.fill(text);
    await field.press('Enter');
  };
  await check(from, 'soon');
  await expect(from).toHaveAccessibleDescription(/^That is no time/);
  await check(from, '600 ms');
  await expect(dialog.getByRole('status')).toHaveText('From 0.600 to 0.622 s: not linearizable.');
  await expectAccessible(page);
  await check(to, '0,5');
  await expect(to).toHaveAccessibleDescription('It must not end before it begins.');
  await check(from, '0');
  await expect(dialog.getByRole('status')).toHaveText('From 0.000 to 0.500 s: linearizable.');
  await page.keyboard.press('Escape');

  await cluster.button('Share').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    cluster.button('Client history (JSONL)').click(),
  ]);
  const read = readHistory(await readFile(await download.path(), 'utf8'));
  expect(read.ok && checkHistory(read.operations)).toMatchObject({ conflict: { kind: 'staleRead', key: 'x' } });
});
