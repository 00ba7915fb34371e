import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

/** S1 has ten entries, the first eight of them in a snapshot, and S3 has none. */
const PACKED = './#install-snapshot?at=0.060.1&view=logs';

test('a log that begins behind a snapshot is read by keys and by ear, entry by entry', async ({ page }) => {
  await page.goto(PACKED);
  const grid = page.getByRole('grid', { name: 'Logs of all servers' });
  const row = grid.getByRole('row', { name: /^S1, / });
  await expect(row.getByRole('rowheader')).toHaveText(/Entries 1 to 8, in a snapshot\./);
  await grid.locator('[tabindex="0"]').focus();
  for (const key of ['Home', 'ArrowDown', 'ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  const third = row.getByRole('gridcell', { name: 'Entry 3 at S1, in a snapshot of entries 1 to 8.' });
  await expect(third).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(third).toHaveAttribute('aria-selected', 'true');
  await page.getByRole('tab', { name: 'Inspect' }).click();
  const panel = page.getByRole('tabpanel', { name: 'Inspect' });
  await expect(panel.getByRole('heading', { name: 'Entry 3' })).toBeVisible();
  await expect(panel).toContainText(/stored at\s*S1 and S2 \(2 of 3\)\s*in a snapshot at\s*S1/);
  await expectAccessible(page);
  await panel.getByRole('button', { name: 'Why can entry 3 not be sent?' }).click();
  await expect(page.getByRole('heading', { name: 'S1 can no longer send entry 3' })).toBeVisible();

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(grid.getByText('snapshot 1–8', { exact: true })).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
});

test('once a snapshot is taken, the next key presses no other act', async ({ page }) => {
  await page.goto(PACKED);
  const leader = page.getByRole('button', { name: /^S1, leader/ });
  await leader.click();
  const take = page.getByRole('toolbar', { name: 'S1' }).getByRole('button', { name: /^Take a snapshot/ });
  await take.click();
  await expect(take).toHaveCount(0);
  await expect(leader).toBeFocused();
  await page.keyboard.press('Space');
  await expect(leader).toHaveAccessibleName(/^S1, leader/);
});
