/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { fill, press } from '../../testing/input.ts';
import { button, headline, openCluster, panel, queryButton, tab } from '../../testing/playground.ts';
import { renderApp, user, waitUntil } from '../../testing/render-app.tsx';

const QUESTION = 'Who <b>leads</b>?';
const REASON = 'No timer has run out.';

test('a teacher writes a question, presents it, and sends students a link without the answer', async () => {
  await openCluster();
  await user.click(tab('Teach'));
  const notes = panel('Teach');
  const form = within(notes);
  await user.click(button('Question here', notes));
  expect(form.getByLabelText('Your question')).toHaveFocus();
  expect(notes).toHaveTextContent('Write the question.');
  await user.keyboard(QUESTION);
  await fill(form.getByLabelText('Answer 1'), 'S1');
  await fill(form.getByLabelText('Answer 2'), 'Nobody');
  expect(notes).toHaveTextContent('Mark the right answer.');
  expect(queryButton('Copy link', notes)).toBeNull();
  await user.click(form.getByRole('checkbox', { name: 'Right: answer 2' }));
  await fill(form.getByLabelText(/^Because/), REASON);
  await user.click(button('Copy link', notes));
  const link = await navigator.clipboard.readText();

  await user.click(button(/^Present/, notes));
  expect(screen.getByRole('heading', { name: QUESTION })).toBeVisible();
  await user.click(button(/^Reveal/, screen.getByRole('complementary')));
  await waitUntil(() => expect(screen.getByRole('complementary')).toHaveTextContent(REASON));

  // A student opens the link on another device.
  await renderApp(link, { emptyStorage: true });
  const lesson = screen.getByRole('complementary', { name: 'Lesson' });
  expect(within(lesson).getByRole('heading', { name: QUESTION })).toBeVisible();
  await press('1', 'Enter');
  expect(lesson).toHaveTextContent('You said: S1');
  expect(lesson).not.toHaveTextContent(REASON);
  await user.click(button(/^Play on from here/, lesson));
  await waitUntil(() => expect(headline()).toMatch(/S\d leads term 1/));
});
