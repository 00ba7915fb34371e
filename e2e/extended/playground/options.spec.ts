import { ClusterPage } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

test('choosing a preset and toggling an option shows a warning, and both can be undone', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.tab('Settings').click();
  const settings = page.getByRole('tabpanel', { name: 'Settings' });
  await settings.getByRole('radio', { name: 'Protocol options' }).click();
  await expect(settings.getByRole('radio', { name: 'Raft paper' })).toBeChecked();

  await settings.getByRole('radio', { name: 'etcd' }).click();
  await expect(settings.getByRole('switch', { name: 'PreVote' })).toBeChecked();

  await settings.getByRole('switch', { name: 'CheckQuorum' }).click();
  await expect(settings.getByRole('status')).toContainText('the cluster can get stuck');
  await expectAccessible(page);

  // The chip in Details leads back to the options from another section.
  await settings.getByRole('radio', { name: 'Rules' }).click();
  await cluster.tab('Details').click();
  const chip = cluster.button(/^Options: /);
  await expect(chip).toHaveText('Options: Custom');
  await chip.click();
  await expect(settings.getByRole('radio', { name: 'etcd' })).toBeInViewport();

  await page.keyboard.press('Control+z');
  await expect(settings.getByRole('radio', { name: 'etcd' })).toBeChecked();
  await page.keyboard.press('Control+z');
  await expect(settings.getByRole('radio', { name: 'Raft paper' })).toBeChecked();
  await cluster.openPanel('Details');
  await expect(chip).toHaveCount(0);
});
