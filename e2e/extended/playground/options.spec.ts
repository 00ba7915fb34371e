import { ClusterPage } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

test('choosing a preset and toggling an option shows a warning, and both can be undone', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.tab('Rules').click();
  const rules = page.getByRole('tabpanel', { name: 'Rules' });
  await rules.getByRole('button', { name: 'Options' }).click();
  const chip = cluster.button(/^Options: /);
  await expect(rules.getByRole('radio', { name: 'Raft paper' })).toBeChecked();
  await expect(chip).toHaveCount(0);

  await rules.getByRole('radio', { name: 'etcd' }).click();
  await expect(chip).toHaveText('Options: etcd');
  await expect(rules.getByRole('switch', { name: 'PreVote' })).toBeChecked();

  await rules.getByRole('switch', { name: 'CheckQuorum' }).click();
  await expect(chip).toHaveText('Options: Custom');
  await expect(rules.getByRole('status')).toContainText('the cluster can get stuck');
  await expectAccessible(page);

  await rules.getByRole('button', { name: /LT-4/ }).scrollIntoViewIfNeeded();
  await chip.click();
  await expect(rules.getByRole('radio', { name: 'etcd' })).toBeInViewport();

  await page.keyboard.press('Control+z');
  await expect(rules.getByRole('radio', { name: 'etcd' })).toBeChecked();
  await page.keyboard.press('Control+z');
  await expect(rules.getByRole('radio', { name: 'Raft paper' })).toBeChecked();
  await expect(chip).toHaveCount(0);
});
