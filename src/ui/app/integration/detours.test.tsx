/** @module-tag slow */
import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import { button } from '../../testing/playground.ts';
import { renderApp, user, waitUntil } from '../../testing/render-app.tsx';

const isOnQuestionSlide = () => document.querySelector('[data-slide="late-message/question"]') !== null;
const isOnDetour = () => screen.queryByRole('region', { name: 'Paused presentation' }) !== null;

test('one key leaves a slide for a what-if, the Playground or the model checker, and one key or button returns', async () => {
  await renderApp('#lesson/commit-index/late-message');
  await press('f');
  await waitUntil(() => expect(isOnQuestionSlide()).toBe(true));

  await press('Shift+P');
  await waitUntil(() => expect(button('Back to the slide')).toBeVisible());
  await press('w', 'f');
  await waitUntil(() => expect(isOnDetour()).toBe(true));
  expect(screen.getByRole('list', { name: 'Steps' })).toHaveTextContent('Write x=4');
  await press('f');
  await waitUntil(() => expect(isOnDetour()).toBe(false));
  expect(document.querySelector('[data-presentation]')).toHaveTextContent('x=4');
  await press('Shift+P');
  await waitUntil(() => expect(isOnQuestionSlide()).toBe(true));

  await press('Shift+Q');
  await waitUntil(() => expect(screen.getByRole('heading', { name: 'Model checker' })).toBeVisible());
  expect(isOnDetour()).toBe(true);
  await user.click(button('Back to the slide'));
  await waitUntil(() => expect(isOnQuestionSlide()).toBe(true));
  expect(isOnDetour()).toBe(false);
});

test('a presented task offers the selected server’s actions beside the slide', async () => {
  await renderApp('#lesson/handing-over/your-turn');
  await press('f');
  await waitUntil(() => expect(screen.getByRole('group', { name: 'Task controls' })).toBeVisible());
  const controls = screen.getByRole('group', { name: 'Task controls' });
  await user.click(button(/^S1, /));
  await user.click(button('More', controls));
  expect(screen.getByRole('menuitem', { name: /^Transfer leadership/ })).toBeVisible();
  await press('Escape');
  await user.click(button('Crash', controls));
  expect(button('Restart', controls)).toHaveFocus();
});
