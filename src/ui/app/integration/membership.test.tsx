/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import {
  button,
  chooseFromServerMenu,
  leaderId,
  openCluster,
  panel,
  pressUntil,
  queryButton,
  seekHeadline,
  tab,
} from '../../testing/playground.ts';
import { user } from '../../testing/render-app.tsx';

async function openWithLeaderS3(servers: number): Promise<void> {
  await openCluster({ seed: 3, servers });
  await seekHeadline(/^S3 is the leader/);
}

test('the replacement of a crashed server continues after the leader crashes', async () => {
  await openWithLeaderS3(5);
  // A number key selects a server, and C crashes it.
  await press('1', 'c');
  await user.click(tab('Inspect'));
  const inspectPanel = panel('Inspect');
  await user.click(button('Replace with a new server', inspectPanel));
  const currentStep = () => within(inspectPanel).getByRole('listitem', { current: 'step' }).textContent;
  expect(within(inspectPanel).getByRole('heading', { name: 'Replacing S1 with S6' })).toBeVisible();
  expect(currentStep()).toBe('S6 catches up with the leader’s log but does not count toward a majority yet.');

  await press('3', 'c', '1');
  const continueButton = () => button('Continue', inspectPanel);
  await pressUntil('Shift+ArrowRight', () => continueButton().getAttribute('aria-disabled') !== 'true');
  await user.click(continueButton());
  await pressUntil('Shift+ArrowRight', () => currentStep() === 'S1 is shut down permanently.');
});

test('Inspect warns that a removed server keeps running, and offers to shut it down', async () => {
  await openWithLeaderS3(5);
  await pressUntil('Shift+ArrowRight', () => screen.queryAllByText('commitIndex 1').length > 0);
  await press('1');
  await user.click(tab('Inspect'));
  const inspectPanel = panel('Inspect');
  await user.click(button('Remove from the cluster', inspectPanel));
  expect(inspectPanel).toHaveTextContent('S1 doesn’t know that it was removed from the cluster.');
  await user.click(button('Shut down S1', inspectPanel));
  expect(within(inspectPanel).getByRole('heading', { name: /^S1, Down/ })).toBeVisible();
  expect(queryButton('Shut down S1')).toBeNull();
});

test('leadership is transferred with a shortcut and from the context menu', async () => {
  await openCluster({ servers: 3 });
  await seekHeadline(/^S\d is the leader of term 1/);
  const firstLeader = leaderId();
  const [secondLeader, thirdLeader] = [1, 2, 3].filter((id) => id !== firstLeader) as [number, number];
  await press(String(firstLeader), 'Shift+T', String(secondLeader));
  await seekHeadline(new RegExp(`^S${secondLeader} is the leader of term 2`));
  await chooseFromServerMenu(secondLeader, /^Transfer leadership/, new RegExp(`S${thirdLeader}`));
  await seekHeadline(new RegExp(`^S${thirdLeader} is the leader of term 3`));
});
