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
  await seekHeadline(/^S3 leads/);
}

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
