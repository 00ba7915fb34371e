/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import { button, dialog } from '../../testing/playground.ts';
import { renderApp, user } from '../../testing/render-app.tsx';

const quiz = () => dialog('Check yourself');
const questionList = () => within(quiz()).getByRole('complementary');
const currentQuestion = () => within(questionList()).getByRole('button', { current: true });

test('an answer links to its rule and to a run, and the quiz continues with the wrong answers', async () => {
  await renderApp('#lessons');
  await user.click(within(dialog()).getAllByRole('button', { name: /Check yourself/ })[0]!);
  await user.click(button(/^Elections, /, quiz()));
  const heading = () =>
    within(quiz()).getByRole('heading', { name: /A cluster moves from one room to five continents/ });
  await user.click(button(/A cluster moves/, quiz()));
  expect(heading()).toHaveFocus();
  await press('1', 'Enter');
  await user.click(button('What rule EL-7 says', quiz()));
  expect(within(quiz()).getByRole('status')).toHaveTextContent('Messages are far faster than election timeouts');

  await user.click(button('Show the run that proves it', quiz()));
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(document.body).toHaveTextContent('S2 leads and stays since timeouts take 2 to 4 seconds.');
  await user.click(button('Back'));
  expect(heading()).toBeVisible();
  expect(quiz()).toHaveTextContent('Right:');
  expect(currentQuestion()).toHaveTextContent(/A cluster moves.*Answered once, right/);

  const questions = within(questionList()).getAllByRole('listitem').length;
  for (let answered = 1; answered < questions; answered++) {
    expect(button(/^Next question/, quiz())).toBeVisible();
    await press('Enter');
    expect(button(/^Lock in/, quiz())).toBeVisible();
    await press('1', 'Enter');
    expect(within(quiz()).getAllByText(/^(Right|Not quite):/)[0]).toBeVisible();
  }
  await user.click(button(/^Repeat one you got wrong/, quiz()));
  expect(currentQuestion()).toHaveTextContent('Answered once, not right');
});
