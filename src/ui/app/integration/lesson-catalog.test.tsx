/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import { button, clock, dialog, headline, openCluster, stepEvents } from '../../testing/playground.ts';
import { renderApp, user, waitUntil } from '../../testing/render-app.tsx';

const catalog = () => dialog('Lessons');
const cards = () => within(catalog()).getAllByRole('button', { name: /^Lesson \d+ .* minutes?$/ });
const details = () => within(catalog()).getByRole('complementary', { name: 'Opened lesson' });
const suggestion = () => button(/^(Begin with lesson|Go on: lesson|Next: lesson)/, catalog());
const tourOffer = () => screen.queryByRole('group', { name: 'New here?' });
const leaveLesson = () => user.click(button(/^Leave lesson/));

function expectFirstStep(): void {
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(screen.getAllByText(/^Step 1 of \d+$/)[0]).toBeVisible();
}

test('a keyboard user starts, leaves and resumes a lesson, and Escape returns to the run', async () => {
  await openCluster();
  await stepEvents(3);
  const time = clock();
  await press('Shift+L');
  expect(suggestion().textContent).toBe('Begin with lesson 1');
  expect(cards()[0]).toHaveFocus();
  await press('Escape');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(clock()).toBe(time);

  await press('Shift+L');
  expect(cards()[0]).toHaveFocus();
  await press('ArrowRight');
  expect(cards()[1]).toHaveFocus();
  expect(within(details()).getByRole('heading', { level: 2 })).toBeVisible();
  expect(details()).toHaveTextContent('Lesson 2');
  expect(details()).toHaveTextContent('Not begun');
  await press('Enter');
  expectFirstStep();
  await leaveLesson();

  await press('Shift+L');
  expect(suggestion().textContent).toBe('Go on: lesson 2, step 1');
  expect(details()).toHaveTextContent('At step 1 of');
  await user.click(suggestion());
  expectFirstStep();
});

test('the experiment opens from the catalog and survives a reload', async () => {
  await renderApp('#lessons');
  await user.click(button('Experiment', catalog()));
  await waitUntil(() => expect(window.location.hash).toBe('#experiment'));
  await renderApp(window.location.href);
  expect(dialog('Why random timeouts?')).toBeVisible();
});

test('the tour is offered only once, and stays available in the list of shortcuts', async () => {
  await openCluster();
  await user.click(button('Two-minute tour', tourOffer()!));
  expect(headline()).toContain('Two-minute tour');
  await leaveLesson();
  expect(tourOffer()).toBeNull();

  await renderApp('#cluster?seed=2');
  expect(screen.getByText(/^Nothing (selected|has happened)/)).toBeVisible();
  expect(tourOffer()).toBeNull();
  await press('?');
  await user.click(button('Two-minute tour', dialog()));
  expect(headline()).toContain('Two-minute tour');
});

test('search terms, parts and plans narrow the catalog', async () => {
  await renderApp('#lessons');
  expect(cards()[0]).toHaveFocus();
  await press('/');
  await user.keyboard('paxos');
  expect(catalog()).toHaveTextContent("Nothing about 'paxos'.");
  await press('Escape');
  await user.paste('losing a leader');
  expect(cards()).toHaveLength(1);
  expect(catalog().querySelector('mark')?.textContent).toBe('Losing');
  await press('Enter');
  expect(cards()[0]).toHaveFocus();

  await user.click(button(/^Elections, \d+ hits?$/, catalog()));
  expect(within(catalog()).getByRole('heading', { name: /Elections/ })).toBeVisible();
  expect(button(/^First steps, 0 of \d+ lessons done$/, catalog())).toBeVisible();
  await user.click(button(/^On your own, \d+ minutes$/, catalog()));
  expect(button('Start the plan', catalog())).toBeVisible();
  expect(cards()[0]).toHaveAccessibleName(/^Lesson 1 /);
});

test('a plan starts with its own first lesson, and the QR code links to the current step', async () => {
  await renderApp('#lessons');
  await user.click(button(/^A class of 50 minutes/, catalog()));
  expect(catalog()).toHaveTextContent(/5 lessons: \d+ min, and \d+ min for hands and talk/);
  await user.click(button('Start the plan', catalog()));
  expectFirstStep();
  await user.click(button(/^Present/));
  expect(document.querySelector('[data-presenting]')).toBeInTheDocument();

  await user.click(button(/QR/));
  const code = within(dialog());
  expect(code.getByRole('radio', { name: 'This step of the lesson' })).toBeChecked();
  expect(dialog()).toHaveTextContent('#lesson/normal-election/');
  expect(dialog()).toHaveTextContent(`phones cannot open ${window.location.hostname}`);
  await user.click(code.getByRole('button', { name: 'Set an address' }));
  expect(code.getByRole('textbox', { name: 'Address for others' })).toBeVisible();
  await user.click(code.getByRole('radio', { name: /^This moment/ }));
  expect(dialog()).not.toHaveTextContent('#lesson/');
});
