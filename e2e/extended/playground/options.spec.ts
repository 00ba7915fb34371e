import { Cluster } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

test('options: a preset, a switch, what they warn of, and the way back', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  await cluster.tab('Rules').click();
  const rules = page.getByRole('tabpanel', { name: 'Rules' });
  await rules.getByRole('button', { name: 'Options' }).click();
  const chip = cluster.button(/^Options: /);
  await expect(rules.getByRole('radio', { name: 'As in the paper' })).toBeChecked();
  await expect(chip).toHaveCount(0);

  await rules.getByRole('radio', { name: 'As in etcd' }).click();
  await expect(chip).toHaveText('Options: as in etcd');
  await expect(rules.getByRole('switch', { name: 'PreVote' })).toBeChecked();

  await rules.getByRole('switch', { name: 'CheckQuorum' }).click();
  await expect(chip).toHaveText('Options: my own');
  await expect(rules.getByRole('status')).toContainText('The cluster can get stuck');
  await expectAccessible(page);

  await rules.getByRole('button', { name: /^LT-4/ }).scrollIntoViewIfNeeded();
  await chip.click();
  await expect(rules.getByRole('radio', { name: 'As in etcd' })).toBeInViewport();

  await page.keyboard.press('Control+z');
  await expect(rules.getByRole('radio', { name: 'As in etcd' })).toBeChecked();
  await page.keyboard.press('Control+z');
  await expect(rules.getByRole('radio', { name: 'As in the paper' })).toBeChecked();
  await expect(chip).toHaveCount(0);
});

test('whoever missed ten entries gets a snapshot of eight, and then the rest', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open({ servers: 3 });
  await cluster.goUntil(/^S\d leads term 1/);
  const leader = await cluster.leader();
  const away = leader === 3 ? 2 : 3;
  const logs = page.getByRole('grid', { name: 'Logs of all servers' });
  const rowOf = (id: number) => logs.getByRole('row', { name: new RegExp(`^S${id}, `) }).getByRole('rowheader');

  await test.step('ten writes while it is cut off', async () => {
    for (const key of ['l', String(away), 'Enter', String(leader)]) await page.keyboard.press(key);
    for (let write = 1; write <= 10; write++) {
      await page.keyboard.press('w');
      await expect(page.getByRole('dialog')).toBeVisible();
      await page.keyboard.press('Enter');
      await expect(page.getByRole('dialog')).toHaveCount(0);
    }
    await cluster.travel('Shift+ArrowRight', async () => (await cluster.log(leader)) === 'log to 11, commitIndex 11.');
  });

  await test.step('the leader packs what it has applied up to the entry that is selected', async () => {
    await page.getByRole('gridcell', { name: new RegExp(`^Entry 8 at S${leader}`) }).click();
    await cluster.tab('Inspect').click();
    await cluster.button(`Let S${leader} take a snapshot up to entry 8`).click();
    await expect(rowOf(leader)).toHaveText(/Entries 1 to 8, in a snapshot\./);
  });

  await test.step('healed, the other one gets the snapshot and the entries behind it', async () => {
    await page.keyboard.press('h');
    await cluster.travel('Shift+ArrowRight', async () => (await cluster.log(away)).startsWith('log to 11'));
    await expect(rowOf(away)).toHaveText(/Entries 1 to 8, in a snapshot\./);
  });
});

test('leadership is handed over by two keys, and by the server’s menu', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open({ servers: 3 });
  await cluster.goUntil(/^S\d leads term 1/);
  const first = await cluster.leader();
  const [second, third] = [1, 2, 3].filter((id) => id !== first) as [number, number];
  for (const key of [String(first), 'Shift+T', String(second)]) await page.keyboard.press(key);
  await cluster.goUntil(new RegExp(`^S${second} leads term 2`));

  await cluster.server(second).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Hand over/ }).click();
  await page.getByRole('menuitem', { name: `S${third}` }).click();
  await cluster.goUntil(new RegExp(`^S${third} leads term 3`));
});
