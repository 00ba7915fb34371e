/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { focusedElement, press, pressOn } from '#ui/testing/input.ts';
import {
  button,
  clickServer,
  doubleClickServer,
  openCluster,
  panel,
  queryButton,
  seekHeadline,
  server,
  serverLabel,
  stepEvents,
  tab,
} from '#ui/testing/playground.ts';
import { renderApp, user, waitUntil } from '#ui/testing/render-app.tsx';

const card = () => screen.queryByRole('menu', { name: /^S\d$/ });
const itemNames = () =>
  within(card()!)
    .getAllByRole('menuitem')
    .map((item) => item.getAttribute('aria-label') ?? item.textContent.trim());
/** Opens the Events tab, and returns the writes that it lists, oldest first. */
async function listedWrites(): Promise<readonly string[]> {
  await user.click(tab(/^Events/));
  return (panel(/^Events/).textContent.match(/(?<=sends )x=\d to S\d/g) ?? []).toReversed();
}

test('a server’s card acts on it, and leaves the other keys to the page', async () => {
  await openCluster();
  await seekHeadline(/^S1 is the leader/);
  await clickServer(2);
  expect(itemNames()).toEqual(['Write x=1', 'Read x', 'Time out', 'Crash', 'Isolate', 'Details', 'More']);
  await press('w');
  expect(card()).toBeNull();

  await pressOn(server(2), 'Enter');
  await press('c');
  expect(serverLabel(2)).toMatch(/down/);
  await press('w');
  expect(await listedWrites(), 'without a card, W writes to the leader').toEqual(['x=1 to S2', 'x=2 to S1']);

  await clickServer(2);
  expect(itemNames()).toEqual(['Restart', 'Isolate', 'Details', 'More']);
  await press('Space');
  expect(queryButton('Pause')).toBeVisible();
  await press('Space', '3');
  expect(card()).toBeNull();
  expect(focusedElement()).toBe(server(3));

  await clickServer(3);
  await press('l');
  expect(card()).toBeNull();
  await clickServer(3);
  expect(card(), 'a tool gets the click').toBeNull();
  await press('Escape');
  await doubleClickServer(4);
  expect(serverLabel(4)).toMatch(/down/);
  expect(card()).toBeNull();
});

test('quick writes during playback get different values', async () => {
  await openCluster();
  await seekHeadline(/^S1 is the leader/);
  await press('Space', 'w', 'w', 'w', 'Space');
  expect(await listedWrites()).toEqual(['x=1 to S1', 'x=2 to S1', 'x=3 to S1']);
});

test('a server’s number crashes and restarts it only while Crash is armed', async () => {
  await openCluster();
  await press('2');
  expect(serverLabel(2)).not.toMatch(/down/);
  for (const key of ['2', '3', '3']) {
    await user.click(button('Crash a server'));
    await press(key);
  }
  expect([2, 3].map((id) => serverLabel(id).includes('down'))).toEqual([true, false]);

  await user.click(button('Crash a server'));
  await doubleClickServer(4);
  expect(serverLabel(4), 'the second click does not undo the first').toMatch(/down/);
});

test('a message’s card has its main fields, and Details leads back to a message that was dropped', async () => {
  await openCluster();
  await stepEvents(2);
  await pressOn(screen.getAllByRole('button', { name: /^RequestVote from/ })[0]!, 'Enter');
  const menu = screen.getByRole('menu', { name: /^RequestVote from S1 to S\d$/ });
  expect(menu).toHaveAccessibleDescription(/^term\s1, lastLogIndex\s0, lastLogTerm\s0$/);
  await press('x');
  expect(screen.queryByRole('menu')).toBeNull();
  expect(button(/^Undo “Drop/)).toBeVisible();
  await user.click(button(/^Actions for Message/));
  expect(screen.getByRole('menuitem', { name: 'Go back to when it was sent' })).toBeVisible();
});

test('after a lesson, its actions are the lesson’s, and later ones are the user’s', async () => {
  await renderApp('#lesson/handing-over/long-gap');
  await waitUntil(() => expect(document.querySelector('svg[data-picture]')).not.toBeNull());
  await user.click(screen.getAllByRole('link', { name: 'Playground' })[0]!);
  await press('5', 'c');
  await user.click(tab(/^Events/));
  await waitUntil(() => expect(panel(/^Events/)).toHaveTextContent(/You crash S5.*The lesson /));
});
