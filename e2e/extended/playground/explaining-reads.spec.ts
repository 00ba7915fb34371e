import { ClusterPage } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

for (const [scenario, condition, heading, reason] of [
  [
    'stale-read',
    'a response is not linearizable',
    'Why is this response stale?',
    'S1 had not learned that S3 was elected',
  ],
  ['read-index', 'a read has to wait…', 'Why is there no response yet?', 'unreachable from S1'],
] as const) {
  test(`runs until ${condition}, and explains the read in the Why? panel`, async ({ page }) => {
    const cluster = new ClusterPage(page);
    await page.goto(`/#${scenario}`);
    await expect(cluster.button(/^S5, /)).toBeVisible();
    await page.keyboard.press('Shift+G');
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: condition }).click();
    if (condition.endsWith('…')) await dialog.getByRole('button', { name: 'Run', exact: true }).click();
    await page.getByRole('tab', { name: 'Why?' }).click();
    const panel = page.getByRole('tabpanel', { name: 'Why?' });
    await expect(panel).toContainText(heading);
    await expect(panel).toContainText(reason);
    await expect(panel).toContainText('C1 reads x from S1');
    await expectAccessible(page);
  });
}
