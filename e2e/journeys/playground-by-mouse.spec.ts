import type { Page } from 'playwright/test';
import { Cluster } from '../support/cluster.ts';
import { speedUpClock } from '../support/fast-clock.ts';
import { expect, test } from '../support/test.ts';

// This test uses a projector's resolution. Most other tests use a laptop's.
test.use({ viewport: { width: 1920, height: 1080 } });

test('elections, a crash, a partition with two leaders, healing and a split vote work by mouse only', async ({
  page,
}) => {
  await speedUpClock(page);
  const cluster = new Cluster(page);
  const { headline } = cluster;
  await cluster.open({ seed: 2 });
  await cluster.speed.selectOption('2');

  await cluster.playUntil(/^S\d is the leader of term 1/);
  const first = await cluster.leader();
  await test.step('the leader crashes and another one is elected', async () => {
    await cluster.server(first).dblclick();
    await expect(cluster.server(first)).toHaveAccessibleName(/down/);
    await cluster.playUntil(new RegExp(`^S[^${first}] is the leader of term`));
  });

  const second = await cluster.leader();
  await test.step('the old leader restarts and catches up', async () => {
    await cluster.chooseServerAction(first, 'Restart');
    await cluster.button('Play').click();
    await expect.poll(() => cluster.haveSameLog(first, second)).toBe(true);
    await cluster.pause();
  });

  const neighbor = (second % 5) + 1;
  await test.step('the new leader and its neighbor are partitioned from the rest, and the majority elects another leader', async () => {
    await cluster.button('Partition').click();
    await lasso(page, cluster, second, neighbor);
    await cluster.button('Select').click();
    await expect(page.getByText('Minority side: 2 of 5').first()).toBeVisible();
    await write(page, cluster, second, 'Set');
    await cluster.playUntil(new RegExp(`^S[^${second}${neighbor}] is the leader of term`));
  });

  const third = await cluster.leader();
  await test.step('after healing, the minority’s entry is replaced, and the event list names the rule', async () => {
    await write(page, cluster, third, 'Increment');
    await cluster.tab('Network').click();
    await cluster.button('Play').click();
    await page.getByRole('tabpanel', { name: 'Network' }).getByRole('button', { name: 'Heal all' }).click();
    await expect.poll(() => cluster.haveSameLog(second, third)).toBe(true);
    await cluster.pause();
    await cluster.tab('Events').click();
    const minority = new RegExp(`S[${second}${neighbor}] (steps down and )?deletes entr`);
    const removal = cluster.eventList.getByRole('row').filter({ hasText: minority });
    await removal.first().getByRole('button', { name: /AE-3/ }).click();
    const rules = page.getByRole('tabpanel', { name: 'Rules' });
    await expect(rules.getByRole('button', { name: /AE-3/, expanded: true })).toBeVisible();
    await expect(rules.getByText('§5.3').first()).toBeVisible();
  });

  await test.step('all followers time out together, so the vote is split', async () => {
    await cluster.server(third).dblclick();
    for (const id of [1, 2, 3, 4, 5].filter((server) => server !== third))
      await cluster.chooseServerAction(id, 'Time out');
    await cluster.skipUntil(/^Split vote in term \d+/);
  });

  await cluster.tab('Safety').click();
  await expect(page.getByText('Safety holds', { exact: true })).toBeVisible();
  await expect(headline).not.toHaveText(/violated/);
});

/** Draws a loop around two servers that are next to each other. */
async function lasso(page: Page, cluster: Cluster, a: number, b: number): Promise<void> {
  const [from, to] = [await cluster.centerOf(a), await cluster.centerOf(b)];
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const along = { x: (70 * (to.x - from.x)) / length, y: (70 * (to.y - from.y)) / length };
  const across = { x: -along.y, y: along.x };
  const corners = [
    { x: from.x - along.x + across.x, y: from.y - along.y + across.y },
    { x: from.x - along.x - across.x, y: from.y - along.y - across.y },
    { x: to.x + along.x - across.x, y: to.y + along.y - across.y },
    { x: to.x + along.x + across.x, y: to.y + along.y + across.y },
  ];
  const [start, ...rest] = corners;
  await page.mouse.move(start!.x, start!.y);
  await page.mouse.down();
  for (const corner of [...rest, start!]) await page.mouse.move(corner.x, corner.y, { steps: 8 });
  await page.mouse.up();
}

/** Sends a write to one server through the Client write dialog. */
async function write(page: Page, cluster: Cluster, server: number, operation: 'Set' | 'Increment'): Promise<void> {
  await cluster.button('Client write').click();
  const dialog = page.getByRole('dialog', { name: 'Client write' });
  await dialog.getByRole('radio', { name: operation }).click();
  await dialog.getByRole('combobox', { name: 'Server' }).selectOption(String(server));
  await dialog.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(dialog).toBeHidden();
}
