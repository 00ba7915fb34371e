import type { Page } from 'playwright/test';
import { Cluster } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

async function runTo(cluster: Cluster, seconds: number): Promise<void> {
  const { page } = cluster;
  await expect(page.getByRole('dialog')).toBeHidden();
  await press(page, 'g');
  await page.getByRole('dialog').getByRole('textbox').fill(String(seconds));
  await press(page, 'Enter');
  await cluster.button(/^Run on to/).press('Enter');
  await expect(cluster.clock).toHaveText(`${seconds.toFixed(3)} s`);
}

/** Opens the dialog of a write or a read by its key, and goes on with these. */
async function send(page: Page, key: 'w' | 'r', ...keys: readonly string[]): Promise<void> {
  await press(page, key);
  await expect(page.getByRole('dialog').getByLabel('Key')).toBeFocused();
  await press(page, ...keys, 'Enter');
}

/** x is 1. S1 is cut off with S2 and still thinks that it leads; S3 has been elected. */
async function withTwoLeaders(page: Page): Promise<Cluster> {
  const cluster = new Cluster(page);
  await cluster.open();
  await runTo(cluster, 0.5);
  await send(page, 'w');
  await runTo(cluster, 0.6);
  await press(page, 'l', '1', '2', 'Enter');
  await runTo(cluster, 1.3);
  await expect(cluster.headline).toHaveText(/^S3 leads/);
  return cluster;
}

test('by mouse: the old leader answers from its store, and the answer is called stale', async ({ page }) => {
  const cluster = await withTwoLeaders(page);
  const dialog = page.getByRole('dialog');
  await cluster.choose(3, 'Write here');
  await dialog.getByLabel('Value').fill('2');
  await dialog.getByRole('combobox', { name: 'Client' }).selectOption('C2, new');
  await cluster.button('Send').click();
  await runTo(cluster, 1.4);
  await expect(cluster.button('C2, knows that x=2 is done.')).toBeVisible();

  await cluster.choose(1, 'Read here');
  await dialog.getByLabel('Key').fill('ä');
  await cluster.button('Send').click();
  await expect(dialog.getByLabel('Key')).toHaveAccessibleDescription(/^Read: Key may contain/);
  await dialog.getByLabel('Key').fill('x');
  await dialog.getByRole('radio', { name: /^Leader’s store/ }).check();
  await expectAccessible(page);
  await cluster.button('Send').click();
  await expect(dialog).toBeHidden();
  await cluster.playUntil(/^Stale read/);
  await expect(cluster.button('C1, reads x, gets 1, stale: x is 2 by now.')).toBeVisible();
  await expect(page.getByRole('rowheader', { name: /Its store has/ })).toHaveText([/x=1/, /x=1/, /x=2/, /x=2/, /x=2/]);
});

test('by keyboard: with ReadIndex the old leader gives no answer until the network is healed', async ({ page }) => {
  const cluster = await withTwoLeaders(page);
  await send(page, 'w', 'Tab', '2');
  await runTo(cluster, 1.4);
  await press(page, '1');
  await send(page, 'r');
  await runTo(cluster, 4);
  await expect(cluster.button('C1, asks S1 for x again, no answer yet.')).toBeVisible();
  await expect(page.getByRole('region', { name: 'Cluster' }).getByText(/^3 reads a?wait/)).toBeVisible();
  await cluster.button(/^C1, asks/).press('Enter');
  await expect(page.getByText(/^Why no answer yet/)).toBeVisible();
  await press(page, 'h');
  await runTo(cluster, 5);
  await expect(cluster.button('C1, reads x, gets 2.')).toBeVisible();
  await expect(cluster.headline).toHaveText(/^S3 leads/);
});

test('clients are added, set and cut off in their card; faults ask for their amount and can be healed', async ({
  page,
}) => {
  const cluster = new Cluster(page);
  const stage = page.getByRole('region', { name: 'Cluster' });
  await cluster.open();
  await press(page, 'Shift+W');
  await cluster.button('Add a client').click();
  await expect(cluster.button('C2.')).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('radio', { name: /^Lease/ }).check();
  await cluster.button('Let all read by lease').click();
  await page.getByRole('group', { name: 'Cut C2 off from' }).getByRole('button', { name: 'S1' }).click();
  await expectAccessible(page);
  await runTo(cluster, 0.5);
  await expect(stage.getByText(/^lease .*\d+ ms$/)).toBeVisible();

  await cluster.choose(5, 'Let its clock drift…');
  await page.getByRole('textbox', { name: 'Speed' }).fill('5');
  await press(page, 'Enter');
  await expect(page.getByRole('textbox', { name: 'Speed' })).toHaveAccessibleDescription(/10.*400/);
  await page.getByRole('textbox', { name: 'Speed' }).fill('50');
  await press(page, 'Enter');
  await expect(stage.getByText(/^clock .*50 %$/)).toBeVisible();

  await cluster.openPanel('Network');
  await page.getByRole('combobox', { name: 'Other end' }).selectOption('S4');
  await cluster.button('Cut, flaky or slow…').click();
  await cluster.button('Make S1 to S4 flaky…').click();
  await press(page, '3', '0', 'Enter');
  await cluster.button('Heal the links of C2').click();
  await expect(cluster.button('Heal the links of C2')).toBeHidden();
  await expect(stage.getByText('loses 30 %')).toBeVisible();
  await cluster.button('Heal S1 to S4').click();
  await expect(stage.getByText('loses 30 %')).toBeHidden();
});
