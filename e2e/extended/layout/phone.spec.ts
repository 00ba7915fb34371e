import type { Locator } from 'playwright/test';
import { ClusterPage } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

test('a tap selects a server, the bottom sheet runs its actions, and a long press opens its menu', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open({ seed: 6 });
  await cluster.speedSelect.selectOption('2');
  await cluster.button('Play').tap();
  await expect(cluster.headline).toHaveText(/^S\d is the leader of term 1/);
  await cluster.button('Pause').tap();
  const leader = await cluster.leaderId();

  await cluster.tap(leader);
  const sheet = page.getByRole('region', { name: 'Selection' });
  await sheet.getByRole('button', { name: 'Crash' }).tap();
  await expect(cluster.server(leader)).toHaveAccessibleName(/down/);
  await sheet.getByRole('button', { name: 'Restart', exact: true }).tap();
  await expect(cluster.server(leader)).not.toHaveAccessibleName(/down/);
  await cluster.button(/^Undo restart/).tap();
  await expect(cluster.server(leader)).toHaveAccessibleName(/down/);

  await cluster.longPress(leader);
  // The name of the menu item may end with its keyboard shortcut.
  await page.getByRole('menuitem', { name: /^Restart( C)?$/ }).tap();
  await expect(cluster.server(leader)).not.toHaveAccessibleName(/down/);
});

test('a partition is drawn with a finger, and each side is labeled', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const tool = cluster.button('Partition');
  await tool.tap();
  await expect(page.getByText(/^Draw around the servers on one side/)).toBeVisible();
  const [s1, s2] = [await cluster.centerOf(1), await cluster.centerOf(2)];
  await page.mouse.move(s1.x - 40, s1.y - 40);
  await page.mouse.down();
  await page.mouse.move(s2.x + 40, s2.y + 40, { steps: 6 });
  await page.mouse.up();
  await expect(tool).toHaveAttribute('aria-pressed', 'false');
  const sides = [page.getByText('Minority: 2 of 5'), page.getByText('Majority: 3 of 5')];
  const boxes = await Promise.all([tool, ...sides, ...[1, 2, 3, 4, 5].map((id) => cluster.server(id))].map(boxOf));
  for (const [i, a] of boxes.entries())
    for (const b of boxes.slice(i + 1))
      expect(
        a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height,
        JSON.stringify([a, b]),
      ).toBe(false);
});

async function boxOf(locator: Locator) {
  await expect(locator).toBeVisible();
  return (await locator.boundingBox())!;
}

test('a phone shows one view at a time, without horizontal scrolling', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open({ seed: 6 });
  await cluster.button('Next key event').tap();
  await expect(cluster.headline).toHaveText(/is requesting votes$/);
  const views = page.getByRole('navigation', { name: 'Views' });
  const openView = async (name: string) => {
    await views.getByRole('button', { name }).tap();
    await expect(views.getByRole('button', { name })).toHaveAttribute('aria-current', 'page');
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  };
  await openView('Logs');
  await expect(page.getByText(/^Logs at/)).toBeVisible();
  await openView('Events');
  await expect(cluster.eventList.getByText(/becomes a candidate in term 1/)).toBeVisible();
  await openView('More');
  await expect(cluster.tab('Network')).toBeVisible();
  await cluster.tab('Network').tap();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await openView('Cluster');
  await expect(cluster.server(1)).toBeVisible();
});

test('stepping, Why? and the space-time diagram work by touch', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open({ seed: 6 });
  const sheet = page.getByRole('region', { name: 'Selection' });
  const tapControl = async (name: string) => cluster.playbackControls.getByRole('button', { name, exact: true }).tap();
  /** Goes to the next key event, and waits until it is shown. */
  const nextKeyEvent = async () => {
    // The event becomes the selection, so the bottom sheet describes it.
    const before = await sheet.innerText();
    await tapControl('Next key event');
    await expect(sheet).not.toHaveText(before, { useInnerText: true });
  };
  /** Chooses an item from the More menu, which holds the controls that don't fit. */
  const chooseFromMoreMenu = async (item: string) => {
    await tapControl('More');
    await page.getByRole('menuitem', { name: item, exact: true }).tap();
  };
  for (let presses = 0; presses < 20 && !/^S\d is the leader/.test(await cluster.headline.innerText()); presses++)
    await nextKeyEvent();
  const leader = await cluster.leaderId();
  const electionTime = await cluster.clock.innerText();
  const states = await cluster.serverStates();

  await expect(sheet.getByRole('heading').first()).toContainText(`S${leader} becomes the leader of term 1`);
  await sheet.getByRole('button', { name: 'Why?' }).tap();
  const whyPanel = page.getByRole('tabpanel', { name: 'Why?' });
  const firstCause = whyPanel.getByRole('list', { name: 'Causes' }).getByRole('button').first();
  const [time] = /^[\d.]+ s/.exec((await firstCause.getAttribute('aria-label'))!)!;
  await firstCause.tap();
  await expect(cluster.clock).toHaveText(time);
  expect(time).not.toBe(electionTime);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);

  await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Cluster' }).tap();
  await expect(cluster.server(leader)).toHaveAccessibleName(/candidate/);
  await tapControl('Step forward one event');
  await expect(cluster.clock).not.toHaveText(time);
  await tapControl('Step back one event');
  await expect(cluster.clock).toHaveText(time);
  for (let presses = 0; presses < 20 && (await cluster.clock.innerText()) !== electionTime; presses++)
    await nextKeyEvent();
  await expect.poll(() => cluster.serverStates()).toBe(states);

  await chooseFromMoreMenu('Space-time');
  await expect(page.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await chooseFromMoreMenu('Back to cluster');
  await expect(cluster.server(leader)).toHaveAccessibleName(/leader/);
});
