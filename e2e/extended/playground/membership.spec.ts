import { Cluster } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

// Changing the members on the stage: three servers become five, one by one and at once.

test('by mouse a server is added, catches up and counts', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open({ seed: 3, servers: 3 });
  await cluster.goUntil(/^S3 leads/);
  const stage = page.getByRole('region', { name: 'Cluster' });
  await cluster.button('Members').click();
  await cluster.button('Add a server').click();
  await expect(cluster.server(4)).toBeVisible();
  await expect(stage.getByText('S4 catches up first')).toBeVisible();
  await expect(stage.locator('text=New server')).toHaveCount(1);

  await cluster.travel('ArrowRight', async () => (await stage.locator('text=New server').count()) === 0);
  await expect(page.getByRole('region', { name: /^Timeline/ }).getByText('S4', { exact: true })).toHaveCount(1);

  // Who is chosen shall leave, and before anything is done it says who then decides.
  const { x, y, width, height } = (await cluster.server(1).boundingBox())!;
  await page.mouse.click(x + width / 2, y + height / 2);
  await expect(stage.getByText('S1–4 → S2–4')).toBeVisible();
  await expect(stage.locator('text=shall leave')).toHaveCount(1);
  await cluster.button('Back').click();
  await expect(stage.locator('text=shall leave')).toHaveCount(0);

  // What was added can be taken back.
  await page.keyboard.press('Escape');
  await cluster.button(/^Undo/).click();
  await expect(cluster.server(4)).toHaveCount(0);
});

test('by keys two servers come at once, and old and new members must both agree', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open({ seed: 3, servers: 3 });
  await cluster.goUntil(/^S3 leads/);
  const stage = page.getByRole('region', { name: 'Cluster' });
  await page.keyboard.press('Shift+I');
  await expect(cluster.button('Add a server')).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(cluster.button('Add two at once')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(stage.getByText('S1–3 → S1–5')).toBeVisible();
  await expect(cluster.button('Change')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(cluster.server(5)).toBeVisible();

  const both = stage.getByText(/^Old members: /);
  await cluster.travel('ArrowRight', async () => (await both.count()) > 0);
  await expect(both).toHaveText('Old members: only 1 of 3');
  await expect(stage.getByText(/^New members: /)).toHaveText('New members: only 1 of 5');
  await cluster.travel('ArrowRight', async () => (await both.count()) === 0);
});
