import { Cluster } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

test('who wants many writes is led to the dial, and gives it up with a click beside it', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  await page.keyboard.press('w');
  await page
    .getByRole('dialog', { name: 'Client write' })
    .getByRole('button', { name: /^Many writes/ })
    .click();
  const dial = page.getByRole('textbox', { name: 'Client writes, figure' });
  await expect(dial).toBeInViewport({ ratio: 1 });
  await expect(dial).toBeFocused();
  await page.keyboard.type('10');
  await page.keyboard.press('Enter');
  // This field stays in sight whatever is selected.
  await cluster.openPanel('Network');
  const latency = page.getByRole('textbox', { name: 'Latency, figure', exact: true });
  await latency.fill('6');
  await page.keyboard.press('Enter');
  await cluster.server(1).click();
  await page.keyboard.press('Escape');
  // The next dialog gives the focus to the page, not to the field: keys mean the run.
  await page.getByRole('region', { name: 'Cluster' }).click({ position: { x: 6, y: 200 } });
  await page.keyboard.press('g');
  await expect(page.getByRole('dialog', { name: 'Go to time' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(latency).not.toBeFocused();
  await page.keyboard.press('Shift+W');
  await expect(dial).toHaveValue('10');
});
