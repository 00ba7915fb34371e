import { ClusterPage } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

test('the search is accessible while it shows results', async ({ page }) => {
  await new ClusterPage(page).open();
  await page.keyboard.press('/');
  const search = page.getByRole('dialog', { name: 'Search', exact: true });
  await expect(search.getByRole('option', { name: 'Majority' })).toBeVisible();
  await page.keyboard.type('quorom');
  await expect(search.getByRole('listbox').getByRole('option', { selected: true })).toContainText(
    'Majorities and quorums',
  );
  await expectAccessible(page);
});
