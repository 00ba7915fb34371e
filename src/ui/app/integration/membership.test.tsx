/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import {
  button,
  chooseFromServerMenu,
  clickServer,
  leaderId,
  openCluster,
  panel,
  pressUntil,
  queryButton,
  queryServer,
  region,
  seekHeadline,
  server,
  stage,
  tab,
  transport,
} from '../../testing/playground.ts';
import { user } from '../../testing/render-app.tsx';

async function openWithLeaderS3(servers: number): Promise<void> {
  await openCluster({ seed: 3, servers });
  await seekHeadline(/^S3 leads/);
}

test('with the mouse, a new server is added, catches up, and can be undone', async () => {
  await openWithLeaderS3(3);
  const onStage = within(stage());
  await user.click(button('Members', stage()));
  await user.click(button('Add a server', stage()));
  expect(server(4)).toBeVisible();
  expect(stage()).toHaveTextContent('S4 catches up first');
  expect(onStage.getByText(/New server/i)).toBeVisible();
  await pressUntil('ArrowRight', () => onStage.queryByText(/New server/i) === null);
  expect(within(region(/^Timeline/)).getByText('S4')).toBeVisible();

  // A click marks a voter for removal and previews the new configuration.
  await clickServer(1);
  expect(stage()).toHaveTextContent('S1–4 → S2–4');
  expect(onStage.getByText(/shall leave/i)).toBeVisible();
  await user.click(button('Back', stage()));
  expect(onStage.queryByText(/shall leave/i)).toBeNull();

  await press('Escape');
  await user.click(button(/^Undo/, transport()));
  expect(queryServer(4)).toBeNull();
});

test('with the keyboard, two servers are added through joint consensus', async () => {
  await openWithLeaderS3(3);
  const onStage = within(stage());
  await press('Shift+I');
  expect(button('Add a server', stage())).toHaveFocus();
  await press('Tab', 'Tab');
  expect(button('Add two at once', stage())).toHaveFocus();
  await press('Enter');
  expect(stage()).toHaveTextContent('S1–3 → S1–5');
  expect(button('Change', stage())).toHaveFocus();
  await press('Enter');
  expect(server(5)).toBeVisible();

  const oldQuorum = () => onStage.queryByText(/^Old members: /);
  await pressUntil('ArrowRight', () => oldQuorum() !== null);
  expect(oldQuorum()?.textContent).toBe('Old members: only 1 of 3');
  expect(onStage.getByText(/^New members: /).textContent).toBe('New members: only 1 of 5');
  await pressUntil('ArrowRight', () => oldQuorum() === null);
});

test('the replacement of a crashed server continues after the leader crashes', async () => {
  await openWithLeaderS3(5);
  await press('1', 'c');
  await user.click(tab('Inspect'));
  const inspect = panel('Inspect');
  await user.click(button('Replace with a new server', inspect));
  const currentStep = () => within(inspect).getByRole('listitem', { current: 'step' }).textContent;
  expect(within(inspect).getByRole('heading', { name: 'S6 replaces S1' })).toBeVisible();
  expect(currentStep()).toBe('S6 gets the log. It does not count yet.');

  await press('3', 'c', '1');
  const resume = () => button('Go on', inspect);
  await pressUntil('Shift+ArrowRight', () => resume().getAttribute('aria-disabled') !== 'true');
  await user.click(resume());
  await pressUntil('Shift+ArrowRight', () => currentStep() === 'S1 is off, and stays off.');
});

test('Inspect warns that a removed server keeps running, and offers to switch it off', async () => {
  await openWithLeaderS3(5);
  await pressUntil('Shift+ArrowRight', () => screen.queryAllByText('commitIndex 1').length > 0);
  await press('1');
  await user.click(tab('Inspect'));
  const inspect = panel('Inspect');
  await user.click(button('Remove from the cluster', inspect));
  expect(inspect).toHaveTextContent('S1 is no member any more, and nobody tells it.');
  await user.click(button('Switch S1 off', inspect));
  expect(within(inspect).getByRole('heading', { name: /^S1, Down/ })).toBeVisible();
  expect(queryButton('Switch S1 off')).toBeNull();
});

test('leadership is transferred with a shortcut and from the context menu', async () => {
  await openCluster({ servers: 3 });
  await seekHeadline(/^S\d leads term 1/);
  const first = leaderId();
  const [second, third] = [1, 2, 3].filter((id) => id !== first) as [number, number];
  await press(String(first), 'Shift+T', String(second));
  await seekHeadline(new RegExp(`^S${second} leads term 2`));
  await chooseFromServerMenu(second, /^Hand over/, new RegExp(`S${third}`));
  await seekHeadline(new RegExp(`^S${third} leads term 3`));
});
