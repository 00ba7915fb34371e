/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { focusedElement, navigateTo, press } from '../../testing/input.ts';
import {
  button,
  clock,
  dialog,
  headline,
  leaderId,
  logSummary,
  openCluster,
  panel,
  pressUntil,
  queryButton,
  region,
  seekHeadline,
  server,
  serverLabel,
  serverLabels,
  transport,
} from '../../testing/playground.ts';
import { waitUntil } from '../../testing/render-app.tsx';

test('a keyboard user causes a split vote with the manual clock, and Why? explains it', async () => {
  await openCluster({ servers: 4, reducedMotion: true });
  await navigateTo(button('More', transport()));
  await press('Enter');
  await navigateTo(screen.getByRole('menuitem', { name: /^Manual clock/ }), 'ArrowDown');
  await press('Enter');
  expect(headline()).toMatch(/^Your move/);

  let list: HTMLElement;
  const enterList = async () => {
    await press('Shift+Y');
    list = region('What can happen next');
    await navigateTo(within(list).getAllByRole('listitem'));
  };
  const choose = async (name: RegExp) => {
    await navigateTo(within(list).getAllByRole('button', { name })[0]!, 'ArrowDown');
    await press('Enter');
    expect(queryButton(name, list)).toBeNull();
    expect(list).toContainElement(focusedElement());
  };
  await enterList();
  await choose(/S1, election timer\. Then S1 starts term 1/);
  await choose(/S2, election timer\. Then S2 starts term 1/);
  await choose(/Vote request, S1 to S3\. Then S3 votes for S1/);
  await choose(/Vote request, S2 to S4\. Then S4 votes for S2/);
  await choose(/Vote request, S1 to S4\. Then S4 refuses S1/);
  await choose(/Vote request, S2 to S3\. Then S3 refuses S2/);
  await choose(/Vote request, S1 to S2\. Then S2 refuses S1/);
  await choose(/Vote request, S2 to S1\. Then S1 refuses S2/);
  await choose(/Vote granted, S3 to S1/);
  await choose(/Vote granted, S4 to S2/);
  expect(server(1)).toHaveAccessibleName(/candidate, term 1, 2 of 3 votes/);
  expect(server(2)).toHaveAccessibleName(/candidate, term 1, 2 of 3 votes/);
  await choose(/Vote refused, S4 to S1/);
  await choose(/Vote refused, S2 to S1/);
  await choose(/Vote refused, S3 to S2/);
  await choose(/Vote refused, S1 to S2/);

  // No candidate can win term 1 now, so only an election timer makes progress.
  await press('y');
  await navigateTo(button('Why is there no leader?', panel('Why?')));
  await press('Enter');
  expect(panel('Why?')).toHaveTextContent('S1 and S2 each have 2 of 3 votes');
  await enterList();
  await choose(/S1, election timer\. Then S1 starts term 2/);
  expect(server(1)).toHaveAccessibleName(/candidate, term 2/);
});

test('Why? names the servers whose acknowledgments an uncommitted entry lacks', async () => {
  await openCluster({ reducedMotion: true });
  await seekHeadline(/^S\d leads term 1/);
  const leader = leaderId();
  const [reachable, ...isolated] = [1, 2, 3, 4, 5].filter((id) => id !== leader) as [number, ...number[]];
  await press('l', String(leader), String(reachable), 'Enter', String(leader), 'w');
  expect(dialog('Client write')).toBeVisible();
  await press('Enter');
  expect(screen.queryByRole('dialog')).toBeNull();
  // The entry is then on two servers, and a majority is three.
  await pressUntil('ArrowRight', () => logSummary(reachable).startsWith('log to 2'));

  const logs = screen.getByRole('grid', { name: /^Logs/ });
  await navigateTo(logs);
  await navigateTo(within(logs).getAllByRole('row')[leader]!, 'ArrowDown');
  const entry = within(logs).getByRole('gridcell', { name: new RegExp(`^Entry 2 at S${leader}, .*not committed`) });
  await navigateTo(entry, 'ArrowRight');
  await press('Enter', 'y');
  const why = panel('Why?');
  for (const id of isolated) expect(why).toHaveTextContent(new RegExp(`S${id}.*cut off`));
  expect(why).not.toHaveTextContent(new RegExp(`S${reachable}[^S]*cut off`));
});

test('"Run until" finds the violation that a broken rule causes, and Why? leads to the faulty step', async () => {
  await openCluster({ seed: 3, servers: 3, reducedMotion: true, simulation: { unsafe: ['forgetsVote'] } });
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
  await waitUntil(() => expect(headline()).toBe('Safety broken: two leaders in term 1'));

  const why = panel('Why?');
  expect(within(why).getByRole('heading', { name: /Two leaders in term 1/ })).toBeVisible();
  await navigateTo(button(/^\d+ more$/, why));
  await press('Enter');
  const causes = within(why).getByRole('list', { name: 'Because' });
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
  await seekHeadline(/^S\d leads term 1/);
  const leader = leaderId();
  const viewer = leader === 3 ? 2 : 3;
  const fullView = serverLabels();
  expect(server(leader)).toHaveAccessibleName(/leader/);

  await press(String(viewer), 'i');
  const inspect = panel('Inspect');
  const viewAs = button(`View as S${viewer}`, inspect);
  await navigateTo(viewAs);
  await press('Enter');
  expect(viewAs).toBePressed();
  expect(screen.getByText(`Seen by S${viewer}`)).toBeVisible();
  expect(within(inspect).getByText(`What S${viewer} knows`)).toBeVisible();
  const heard = within(inspect)
    .getAllByRole('listitem')
    .find(({ textContent }) => textContent.includes(`S${leader}`));
  expect(heard).toHaveTextContent(/candidate|term 1/);
  expect(server(viewer)).toHaveAccessibleName(/follower/);
  expect(server(leader)).toHaveAccessibleName(/says S\d|last heard/);
  expect(server(leader)).not.toHaveAccessibleName(/leader|log to/);

  await navigateTo(button('See all'), 'Shift+Tab');
  await press('Enter');
  expect(serverLabels()).toEqual(fullView);
});

test('an event chosen by keyboard in the space-time diagram is selected in every view', async () => {
  await openCluster({ reducedMotion: true });
  await seekHeadline(/^S\d leads term 1/);
  const leader = leaderId();
  const electionTime = clock();
  await press('e');
  const diagram = region('Space-time diagram');
  const grid = within(diagram).getByRole('grid', { name: 'Events by server and time' });
  await navigateTo(grid);
  await navigateTo(within(grid).getAllByRole('row')[leader - 1]!, 'ArrowDown');
  await press('End', 'ArrowLeft', 'ArrowLeft');
  expect(grid).toContainElement(focusedElement());
  expect(focusedElement()).toHaveTextContent(new RegExp(`^(?!Event).*S${leader}.* At [\\d.]+ s\\.$`));
  const time = / At ([\d.]+) s\.$/.exec(focusedElement().textContent)![1]!;
  expect(diagram.querySelectorAll('[data-story]')).toHaveLength(0);

  await press('Enter');
  expect(clock()).toBe(`${time} s`);
  expect(clock()).not.toBe(electionTime);
  expect(within(grid).getByRole('gridcell', { selected: true })).toHaveTextContent(`${time} s`);
  // This attribute dims the events that are unrelated to the selection.
  expect(diagram.querySelectorAll('[data-story]')).toHaveLength(1);
  expect(headline()).toMatch(/^Space-time: /);

  await press('y');
  expect(within(panel('Why?')).getByText(new RegExp(`^${time} s, event \\d`))).toBeVisible();
  await press('Shift+Y');
  const selectedRow = () => within(panel('Events')).getByRole('row', { selected: true });
  expect(selectedRow()).toHaveTextContent(time);

  await navigateTo(button('Back to stage', screen.getByRole('navigation', { name: 'Page' })), 'Shift+Tab');
  await press('Enter');
  expect(diagram).not.toBeInTheDocument();
  expect(headline()).not.toMatch(/^Space-time/);
  expect(clock()).toBe(`${time} s`);
  expect(selectedRow()).toHaveTextContent(time);
});
