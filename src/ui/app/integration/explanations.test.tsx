/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { navigateTo, press } from '#ui/testing/input.ts';
import {
  button,
  clock,
  dialog,
  headline,
  leaderId,
  logSummary,
  openCluster,
  openWriteDialog,
  panel,
  pressUntil,
  seekHeadline,
  server,
  serverLabel,
  serverLabels,
} from '#ui/testing/playground.ts';
import { user, waitUntil, renderApp } from '#ui/testing/render-app.tsx';
import { wholeText } from '#ui/testing/text-wrappers.ts';

// The shortcuts: a digit selects a server, C crashes or restarts it, T makes it time out, and I opens Details. L starts a
// partition, W starts a write, Y opens Why?, and Shift+G opens "Run until".
test('Why? names the servers whose acknowledgments an uncommitted entry lacks', async () => {
  await openCluster({ reducedMotion: true });
  await seekHeadline(/^S\d is the leader of term 1/);
  const leader = leaderId();
  const [reachableFollower, ...isolatedFollowers] = [1, 2, 3, 4, 5].filter((id) => id !== leader) as [
    number,
    ...number[],
  ];
  await press('l', String(leader), String(reachableFollower), 'Enter', String(leader), 'w');
  // The entry is then on two servers, and a majority is three.
  await pressUntil('ArrowRight', () => logSummary(reachableFollower).startsWith('last log index 2'));

  const logs = screen.getByRole('grid', { name: /^Logs/ });
  await navigateTo(logs);
  await navigateTo(within(logs).getAllByRole('row')[leader]!, 'ArrowDown');
  const entry = within(logs).getByRole('gridcell', { name: new RegExp(`^Entry 2 on S${leader}, .*not committed`) });
  await navigateTo(entry, 'ArrowRight');
  await press('Enter', 'y');
  const whyPanel = screen.getByRole('group', { name: 'Why?' });
  for (const id of isolatedFollowers) expect(whyPanel).toHaveTextContent(new RegExp(`S${id}.*unreachable`));
  expect(whyPanel).not.toHaveTextContent(new RegExp(`S${reachableFollower}[^S]*unreachable`));
});

test('"Run until" finds the violation that a disabled rule causes, and Why? leads to the faulty step', async () => {
  // With this rule disabled, a server forgets its vote when it crashes.
  await openCluster({ seed: 3, servers: 3, reducedMotion: true, simulation: { extraDisabledRules: ['forgetsVote'] } });
  // S1 and S3 become candidates in the same term. S2 votes, forgets its vote in a crash, and is asked again.
  await press('1', 't', '3', 't');
  await pressUntil('ArrowRight', () => serverLabel(2).includes('voted for'));
  const firstVote = /voted for (S\d)/.exec(serverLabel(2))?.[1];
  await press('2', 'c');
  expect(server(2)).toHaveAccessibleName(/down/);
  await press('2', 'c');
  expect(server(2)).toHaveAccessibleName(/follower/);
  const restartTime = clock();

  await press('Shift+G');
  await navigateTo(button(/a safety property is violated/, dialog('Run until')));
  await press('Enter');
  await navigateTo(button('Run', dialog('Run until')));
  await press('Enter');
  await waitUntil(() => expect(headline()).toBe('Safety violation: two leaders in term 1'));

  const whyPanel = screen.getByRole('group', { name: 'Why?' });
  expect(within(panel('Details')).getByRole('heading', { name: /Two leaders in term 1/ })).toBeVisible();
  await navigateTo(button(/^Show \d+ more$/, whyPanel));
  await press('Enter');
  const causes = within(whyPanel).getByRole('list', { name: 'Causes' });
  const secondVote = firstVote === 'S1' ? 'S3' : 'S1';
  for (const cause of [`S2 votes for ${firstVote}`, 'You restart S2', `S2 votes for ${secondVote}`])
    expect(causes).toHaveTextContent(cause);
  await navigateTo(button(/You restart S2/, causes), 'Shift+Tab');
  await press('Enter');
  expect(clock()).toBe(restartTime);
  expect(server(2)).not.toHaveAccessibleName(/voted for/);
});

test('"View as" shows only what one server has heard, until the user leaves it', async () => {
  await openCluster({ reducedMotion: true });
  // The leader has just won, and no other server knows that yet.
  await seekHeadline(/^S\d is the leader of term 1/);
  const leader = leaderId();
  const viewer = leader === 3 ? 2 : 3;
  const fullView = serverLabels();
  expect(server(leader)).toHaveAccessibleName(/leader/);

  await press(String(viewer), 'i');
  await navigateTo(button(`Actions for S${viewer}`));
  await press('Enter');
  await navigateTo(screen.getByRole('menuitem', { name: `View as S${viewer}` }), 'ArrowDown');
  await press('Enter');
  expect(screen.getByText(wholeText(`Viewing as S${viewer}`))).toBeVisible();
  expect(server(leader)).toHaveAccessibleName(/candidate|term 1/);
  expect(server(viewer)).toHaveAccessibleName(/follower/);
  expect(server(leader)).toHaveAccessibleName(/according to S\d|last heard/);
  expect(server(leader)).not.toHaveAccessibleName(/leader|last log index/);

  await navigateTo(button('Show everything'), 'Shift+Tab');
  await press('Enter');
  expect(serverLabels()).toEqual(fullView);
});

test('a late snapshot is shown as ignored', async () => {
  await renderApp(
    '#1AABvj6oqLUwxDoAgEPsLc6NXTonn5jsIIyOuGl8vXGiHNm3TTBAKmQynVlIGmq6MWB7hS3Ib0cU7pq4fDR4IqMPMUUBOhv3wprMg-2mjhVJ-A',
  );
  await waitUntil(() =>
    expect(panel('Details')).toHaveTextContent(/Why did S3 ignore the snapshot\?S3’s commitIndex already covers/),
  );
  expect(panel('Details')).not.toHaveTextContent(/installed|Success/i);
});

test('each write gets a new value', async () => {
  await renderApp('#1AAA-qUVxizbUMdQx1jGAQiUr41RDJZ1oIwMdQ3NTAwOwaKxONFgu2EgpNhYA');
  await press('1');
  await waitUntil(() => expect(panel('Details')).toHaveTextContent('Why is S1 a leader?'));
  for (const value of ['1', '2', '3']) {
    await openWriteDialog();
    expect(within(dialog('Client write')).getByRole('textbox', { name: 'Value' })).toHaveValue(value);
    await user.click(button('Send', dialog()));
  }
});

test('a closed panel explains nothing during playback, and catches up when it opens', async () => {
  await openCluster();
  await press('\\');
  await user.click(button('Play'));
  await waitUntil(() => expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent('wins the election'));
  expect(panel('Details')).not.toHaveTextContent(/wins the election/);
  await press('\\');
  await waitUntil(() => expect(panel('Details')).toHaveTextContent(/wins the election/));
  expect(button('Pause')).toBeVisible();
});
