/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { focusedElement, press } from '#ui/testing/input.ts';
import {
  button,
  clock,
  openCluster,
  playbackControls,
  region,
  tab,
  stepsPanel,
  switchMode,
  queryButton,
} from '#ui/testing/playground.ts';
import { renderApp, user, waitUntil } from '#ui/testing/render-app.tsx';

const options = () => within(region('Scenario')).getByRole('list', { name: 'Answers' });

async function playToQuestion(): Promise<void> {
  await renderApp('#split-vote?view=cluster');
  await user.click(tab(/^Events/));
  await user.click(button('Play', playbackControls()));
  await waitUntil(() => expect(button('Play', playbackControls())).toBeVisible());
}

test('playback pauses at a question and shows it, and an answer explains every option', async () => {
  await playToQuestion();
  const time = clock();
  await user.click(within(options()).getAllByRole('button')[0]!);
  expect(focusedElement()).toHaveTextContent(/^(Correct|Not quite)$/);
  expect(within(options()).getAllByRole('listitem')[0]).toHaveTextContent('Your answer');
  expect(within(options()).getByRole('img', { name: 'Correct' })).toBeVisible();
  await user.click(button('Continue', region('Scenario')));
  await waitUntil(() => expect(clock()).not.toBe(time));
});

test('nothing explains the run until the question is answered', async () => {
  await playToQuestion();
  const supportingSentence = () => screen.getByRole('heading', { level: 1 }).nextElementSibling;
  expect(supportingSentence()).toHaveTextContent('The summary is hidden');
  expect(screen.queryByRole('group', { name: /^(Why\?|The story so far)$/ })).toBeNull();
  await user.click(button('Show answer'));
  expect(supportingSentence()).not.toHaveTextContent('The summary is hidden');
  await waitUntil(() => expect(screen.getByRole('group', { name: 'The story so far' })).toBeVisible());
});

test('a teacher can show the answer without choosing one, and Escape hides it again', async () => {
  await playToQuestion();
  await user.click(button('Show answer'));
  expect(options()).not.toHaveTextContent('Your answer');
  expect(within(options()).getByRole('img', { name: 'Correct' })).toBeVisible();
  await press('Escape');
  expect(within(options()).queryByRole('img', { name: 'Correct' })).toBeNull();
});

test('in Step by step, nothing gives the answer away until the question is answered', async () => {
  await renderApp('#split-vote?view=cluster');
  await switchMode('Step by step');
  await user.click(button('Next step'));
  for (let step = 0; step < 10 && !queryButton('Show answer'); step++) await user.click(button('Next step'));
  expect(screen.getByRole('heading', { level: 1 }).parentElement).toHaveTextContent('The summary is hidden');
  expect(stepsPanel()).toHaveTextContent(/more steps? follows? the question/);
  await user.click(button('Show answer'));
  expect(screen.getByRole('heading', { level: 1 }).parentElement).not.toHaveTextContent('The summary is hidden');
});

test('adding a question moves the focus to its text, also during playback and at an existing note', async () => {
  await openCluster();
  await press('Space');
  await waitUntil(() => expect(clock()).not.toBe('0.000 s'));
  await press('q');
  await user.keyboard('See S1');
  await user.click(button('Add question'));
  await user.keyboard('Who wins?');
  expect(screen.getByRole('textbox', { name: 'Question' })).toHaveValue('Who wins?');
  expect(screen.getByRole('textbox', { name: 'Caption' })).toHaveValue('See S1');
  await user.click(button('Done'));
  expect(region('Scenario')).toHaveTextContent('Who wins?');
});

test('Q returns the focus to a caption that is still being edited', async () => {
  await openCluster();
  await press('q');
  await user.keyboard('See ');
  button('Done').focus();
  await press('q');
  await user.keyboard('S1');
  expect(screen.getByRole('textbox', { name: 'Caption' })).toHaveValue('See S1');
});

test.each([
  ['figure-8', 'Figure 8 without the commit rule', 'See what happens when', stepsPanel],
  ['normal-election', 'A normal election', 'Watch a cluster elect', () => region('Scenario')],
])(
  'in the Playground, %s opens with its title and goal, and one button steps through it',
  async (name, title, goal, story) => {
    await renderApp(`#${name}?view=cluster`);
    expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent(title);
    expect(story()).toHaveTextContent(goal);
    await user.click(button('Next step'));
    expect(within(story()).getByRole('button', { current: 'step' })).toHaveTextContent(/^1 /);
    expect(button('Next step')).toHaveFocus();
  },
);
