import { Cluster } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

// Who must agree, as the panel tells it while the members change, and when two majorities do not meet.

test('three servers become five through both majorities, chosen in the dialog by keys', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open({ seed: 3, servers: 3 });
  await cluster.goUntil(/^S3 leads/);
  await page.getByRole('tab', { name: 'Inspect' }).click();
  const panel = page.getByRole('tabpanel', { name: 'Inspect' });
  await cluster.button('Change members…').click();

  const dialog = page.getByRole('dialog', { name: 'Change the members' });
  const place = (server: string, name: string) =>
    dialog.getByRole('radiogroup', { name: server, exact: true }).getByRole('radio', { name });
  await expect(place('S1', 'Voter')).toBeFocused();
  await expect(dialog.getByRole('status')).toHaveText('These are the members already.');
  await place('S5, new', 'Voter').check();
  await expect(dialog.getByRole('status')).toHaveText(/^S5 is new.* choose S4 as well/);
  await expect(dialog.getByRole('button', { name: 'Change', exact: true })).toBeDisabled();
  await place('S4, new', 'No member').focus();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(place('S4, new', 'Voter')).toBeChecked();
  await expect(dialog.getByRole('status')).toHaveText(/^Two steps\. First a majority of S1–3 and a majority of S1–5/);
  await expectAccessible(page);
  await dialog.getByRole('button', { name: 'Change', exact: true }).press('Enter');
  await expect(dialog).toHaveCount(0);

  const step = panel.getByRole('list', { name: 'How far the change is' }).locator('[aria-current=step]');
  await expect(step).toHaveText(/1 Old/);
  await expect(panel).toContainText('It waits until S4 and S5 are level with the log (MC-7).');
  await cluster.travel('ArrowRight', async () => /2 Both/.test(await step.innerText()));
  await expect(panel).toContainText('Both groups, each with its own majority.');
  await expect(panel.getByText(/^Old members: .*2 needed\.$/)).toHaveCount(1);
  await expect(panel.getByText(/^New members: .*3 needed\.$/)).toHaveCount(1);
  await expect(cluster.button('Remove…')).toBeDisabled();
  await expectAccessible(page);

  // What a server believes is heard with its log.
  const logs = page.getByRole('grid', { name: 'Logs of all servers' });
  await expect(logs.getByRole('rowheader', { name: /^S3, .*Goes by the members S1–3 and S1–5/ })).toHaveCount(1);
  await cluster.travel('ArrowRight', async () => (await step.count()) === 0);
  await expect(logs.getByRole('rowheader', { name: /^S3, .*Goes by the members S1–5\./ })).toHaveCount(1);
});

test('two majorities that do not meet stand side by side, and with the rule on nothing breaks', async ({ page }) => {
  const cluster = new Cluster(page);
  await page.goto('./#figure-10');
  await expect(cluster.headline).toBeVisible();
  await page.getByRole('tab', { name: 'Safety' }).click();
  await page.keyboard.press('End');
  const panel = page.getByRole('tabpanel', { name: 'Safety' });
  await expect(panel.getByRole('heading', { name: 'Two majorities that do not meet' })).toBeVisible();
  await expect(panel).toContainText('In both: nobody.');
  const [first, second] = [
    panel.getByRole('button', { name: /^1 for S2/ }),
    panel.getByRole('button', { name: /^2 for S4/ }),
  ];
  await expect(second).toBeVisible();
  await first.press('Enter');
  await expect(first).toHaveAttribute('aria-pressed', 'true');
  await expectAccessible(page);
  await cluster.button('Switch on and replay').click();
  await expect(page.getByText('Safety holds', { exact: true })).toBeVisible();
});
