import { ClusterPage } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

test.use({ viewport: { width: 1366, height: 657 } });

test('on a laptop the cluster gets the full height, and the E key expands the timeline and then the space-time diagram', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  const clusterHeight = async () => (await page.getByRole('region', { name: 'Cluster' }).boundingBox())?.height;
  const expandButton = cluster.button('Timeline ↑');
  await cluster.open();
  await expect(expandButton).toBeVisible();
  await expect(page.getByRole('region', { name: /^Logs/ })).toBeVisible();
  await expect.poll(clusterHeight).toBeGreaterThan(500);

  await page.keyboard.press('e');
  await expect(expandButton).toHaveCount(0);
  await expect.poll(clusterHeight).toBeLessThan(340);
  await expect.poll(clusterHeight).toBeGreaterThan(310);

  await page.keyboard.press('e');
  await expect(page.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
  await page.keyboard.press('e');
  await expect(expandButton).toBeVisible();
});

test('a partition can be drawn as a box around one side, or as a line between the two sides', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const [s1, s2, s5] = [await cluster.centerOf(1), await cluster.centerOf(2), await cluster.centerOf(5)];
  const drag = async (from: { x: number; y: number }, to: { x: number; y: number }) => {
    await cluster.button('Partition').click();
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 6 });
    await page.mouse.up();
  };
  const expectPartitionAndHeal = async () => {
    await expect(cluster.button('Undo partition')).toBeVisible();
    await expect(page.getByText('Minority side: 2 of 5')).toBeVisible();
    // The Select tool is active again, so the next click selects a server.
    await expect(cluster.button('Select')).toHaveAttribute('aria-pressed', 'true');
    await page.keyboard.press('h');
    await expect(page.getByText('Minority side: 2 of 5')).toHaveCount(0);
  };
  await drag({ x: s1.x - 60, y: s1.y - 50 }, { x: s2.x + 60, y: s2.y + 60 });
  await expectPartitionAndHeal();
  await drag({ x: (s1.x + s5.x) / 2, y: (s1.y + s5.y) / 2 - 40 }, { x: s2.x - 60, y: s2.y + 120 });
  await expectPartitionAndHeal();
  await drag({ x: s5.x - 100, y: s5.y }, { x: s5.x - 100, y: s5.y + 100 });
  await expect(page.getByText(/^No partition was created\. Draw around/)).toBeVisible();
});
