/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { fill, press } from '../../testing/input.ts';
import { button, clock, dialog, doubleClickServer, openCluster, region, stepEvents } from '../../testing/playground.ts';
import { user } from '../../testing/render-app.tsx';

const library = () => dialog('Scenarios');
const cards = () =>
  within(library())
    .queryAllByRole('button', { name: / minutes?$/ })
    .filter((card) => card.closest('li'));
const details = () => within(library()).getByRole('complementary', { name: 'Scenario details' });
const searchBox = () => within(library()).getByRole('searchbox', { name: 'Search' });
const topicButton = (title: string) => button(new RegExp(`^${title}, \\d+ `), library());
const highlights = () => [...library().querySelectorAll('mark')].map(({ textContent }) => textContent);

async function openLibrary(): Promise<void> {
  await openCluster();
  await press('Shift+S');
}

test('a keyboard user searches, moves through the results and starts a scenario', async () => {
  await openCluster();
  await stepEvents(3);
  const time = clock();
  await press('Shift+S');
  expect(cards()[0]).toHaveFocus();
  await press('/');
  expect(searchBox()).toHaveFocus();
  await user.keyboard('paxos');
  expect(library()).toHaveTextContent('No scenarios match “paxos”. Try “vote”, “snapshot” or “5.4.2”.');
  await press('Escape');
  expect(searchBox()).toHaveValue('');

  await user.paste('figure 8');
  expect(topicButton('Commitment and safety')).toHaveAccessibleName(/, \d+ results$/);
  expect(topicButton('Leader election')).toHaveAccessibleName('Leader election, 0 results');
  expect(highlights()[0]).toBe('Figure');
  const title = () => within(details()).getByRole('heading').textContent;
  expect(title()).toContain('Figure 8');
  await press('Enter');
  const [firstCard, secondCard] = cards();
  expect(firstCard).toHaveFocus();
  await press('ArrowRight');
  expect(secondCard).toHaveFocus();
  expect(secondCard).toHaveTextContent(title());

  await press('Escape');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(clock()).toBe(time);

  await press('Shift+S');
  expect(cards()[0]).toHaveFocus();
  await press('End', 'Enter');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(region('Scenario')).toBeVisible();
});

test('an action in the middle of a scenario starts a branch, and a button returns to the scenario', async () => {
  await openLibrary();
  await user.click(within(library()).getByText('Slow and crashed followers'));
  await user.click(button('Start paused', details()));
  const scenarioBar = region('Scenario');
  expect(scenarioBar).toHaveTextContent('Slow and crashed followers');
  await user.click(button(/^Next step/, scenarioBar));
  await doubleClickServer(2);
  expect(region(/^Branches/)).toBeVisible();
  expect(scenarioBar).toHaveTextContent('You have branched off from the scenario.');
  await user.click(button('Back to the scenario', scenarioBar));
  expect(scenarioBar).not.toHaveTextContent('You have branched off from the scenario.');
  expect(within(scenarioBar).getByText(/^1 of \d+$/)).toBeVisible();
  expect(document.body).toHaveTextContent('Branch 1 of 2');
});

test('the note for teachers stays collapsed on other scenarios', async () => {
  await openLibrary();
  const summary = () => within(details()).getByText(/For teachers/);
  const note = () => summary().closest('details');
  expect(note()).toHaveAttribute('open');
  await user.click(summary());
  expect(note()).not.toHaveAttribute('open');
  await user.click(cards()[1]!);
  expect(note()).not.toHaveAttribute('open');
});

test('a section number and the filters narrow the cards', async () => {
  await openLibrary();
  const total = cards().length;
  await fill(searchBox(), '5.4.2');
  expect(highlights()).toContain('5.4.2');
  await fill(searchBox(), '');
  expect(cards()).toHaveLength(total);

  await user.click(button('7 servers', library()));
  expect(topicButton('Log replication and repair')).toHaveAccessibleName('Log replication and repair, 2 scenarios');
  expect(cards()).toHaveLength(2);
  expect(details()).toHaveTextContent('7 servers');
  await fill(searchBox(), '5.4.2');
  expect(library()).toHaveTextContent('No scenarios match these filters.');
  await user.click(button('Show all', library()));
  expect(cards()).toHaveLength(total);
});
