/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import { button, dialog } from '../../testing/playground.ts';
import { renderApp, user } from '../../testing/render-app.tsx';

const quiz = () => dialog('Quiz');
const questionList = () => within(quiz()).getByRole('complementary');
const currentQuestion = () => within(questionList()).getByRole('button', { current: true });

test('an answer links to its rule and to a run, and the quiz continues with the wrong answers', async () => {
  await renderApp('#lessons');
  await user.click(within(dialog()).getAllByRole('button', { name: /Quiz/ })[0]!);
  await user.click(button(/^Leader election, /, quiz()));
  const heading = () => within(quiz()).getByRole('heading', { name: /moves from one data center to five continents/ });
  await user.click(button(/five continents/, quiz()));
  expect(heading()).toHaveFocus();
  await press('1', 'Enter');
  await user.click(button(/^Open rule: .*\(EL-7\)$/, quiz()));
  expect(within(quiz()).getByRole('status')).toHaveTextContent(
    'The broadcast time should be much shorter than the election timeout',
  );

  await user.click(button('Show an example run', quiz()));
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(document.body).toHaveTextContent('With election timeouts of 2 to 4 seconds, S2 remains the leader.');
  await user.click(button('Back'));
  expect(heading()).toBeVisible();
  expect(quiz()).toHaveTextContent('Correct:');
  expect(currentQuestion()).toHaveTextContent(/five continents.*Answered correctly/);

  const questions = within(questionList()).getAllByRole('listitem').length;
  for (let answered = 1; answered < questions; answered++) {
    expect(button(/^Next question/, quiz())).toBeVisible();
    await press('Enter');
    expect(button(/^Submit answer/, quiz())).toBeVisible();
    await press('1', 'Enter');
    expect(within(quiz()).getAllByText(/^(Correct|Not quite):/)[0]).toBeVisible();
  }
  await user.click(button(/^Retry a missed question/, quiz()));
  expect(currentQuestion()).toHaveTextContent('Answered incorrectly');
});
