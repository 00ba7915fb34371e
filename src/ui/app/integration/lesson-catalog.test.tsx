/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import { button, clock, dialog, headline, openCluster, stepEvents } from '../../testing/playground.ts';
import { renderApp, user, waitUntil } from '../../testing/render-app.tsx';

const catalog = () => dialog('Lessons');
const cards = () => within(catalog()).getAllByRole('button', { name: /^Lesson \d+ .* minutes?$/ });
const details = () => within(catalog()).getByRole('complementary', { name: 'Lesson details' });
const suggestion = () => button(/^(Start|Continue) lesson \d/, catalog());
const tourOffer = () => screen.queryByRole('group', { name: 'New here?' });
const leaveLesson = () => user.click(button(/^Exit lesson/));

function expectFirstStep(): void {
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(screen.getAllByText(/^Step 1 of \d+$/)[0]).toBeVisible();
}

test('a keyboard user starts, leaves and resumes a lesson, and Escape returns to the run', async () => {
  await openCluster();
  await stepEvents(3);
  const time = clock();
  await press('Shift+L');
  expect(suggestion().textContent).toBe('Start lesson 1');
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
  expect(details()).toHaveTextContent('Not started');
  await press('Enter');
  expectFirstStep();
  await leaveLesson();

  await press('Shift+L');
  expect(suggestion().textContent).toBe('Continue lesson 2, step 1');
  expect(details()).toHaveTextContent('On step 1 of');
  await user.click(suggestion());
  expectFirstStep();
});

test('the experiment opens from the catalog and survives a reload', async () => {
  await renderApp('#lessons');
  await user.click(button('Experiment', catalog()));
  await waitUntil(() => expect(window.location.hash).toBe('#experiment'));
  await renderApp(window.location.href);
  expect(dialog('Why randomize election timeouts?')).toBeVisible();
});

test('the tour is offered only once, and stays available in the list of shortcuts', async () => {
  await openCluster();
  await user.click(button('Two-minute tour', tourOffer()!));
  expect(headline()).toContain('Two-minute tour');
  await leaveLesson();
  expect(tourOffer()).toBeNull();

  await renderApp('#cluster?seed=2');
  expect(screen.getByText(/^Nothing (is selected|has happened)/)).toBeVisible();
  expect(tourOffer()).toBeNull();
  await press('?');
  await user.click(button('Take the two-minute tour', dialog()));
  expect(headline()).toContain('Two-minute tour');
});

test('search terms, topics and lesson plans narrow the catalog', async () => {
  await renderApp('#lessons');
  expect(cards()[0]).toHaveFocus();
  await press('/');
  await user.keyboard('paxos');
  expect(catalog()).toHaveTextContent('No lessons match “paxos”.');
  await press('Escape');
  await user.paste('replacing an unreachable leader');
  expect(cards()).toHaveLength(1);
  expect(catalog().querySelector('mark')?.textContent).toBe('Replacing');
  await press('Enter');
  expect(cards()[0]).toHaveFocus();

  await user.click(button(/^Leader election, \d+ results?$/, catalog()));
  expect(within(catalog()).getByRole('heading', { name: /Leader election/ })).toBeVisible();
  expect(button(/^Introduction to Raft, 0 of \d+ lessons completed$/, catalog())).toBeVisible();
  await user.click(button(/^Self-study course, \d+ minutes$/, catalog()));
  expect(button('Start lesson plan', catalog())).toBeVisible();
  expect(cards()[0]).toHaveAccessibleName(/^Lesson 1 /);
});

test('a plan starts with its own first lesson, and the QR code links to the current step', async () => {
  await renderApp('#lessons');
  await user.click(button(/^Class 1: Core Raft/, catalog()));
  expect(catalog()).toHaveTextContent(/5 lessons: \d+ min, plus \d+ min for polls and discussion/);
  await user.click(button('Start lesson plan', catalog()));
  expectFirstStep();
  await user.click(button(/^Present/));
  expect(document.querySelector('[data-presenting]')).toBeInTheDocument();

  await user.click(button(/QR/));
  const qrDialog = within(dialog());
  expect(qrDialog.getByRole('radio', { name: 'This lesson step' })).toBeChecked();
  expect(dialog()).toHaveTextContent('#lesson/normal-election/');
  expect(dialog()).toHaveTextContent(`Other devices cannot open links to ${window.location.hostname}`);
  await user.click(qrDialog.getByRole('button', { name: 'Set the base URL' }));
  expect(qrDialog.getByRole('textbox', { name: 'Base URL' })).toBeVisible();
  await user.click(qrDialog.getByRole('radio', { name: /^Current time/ }));
  expect(dialog()).not.toHaveTextContent('#lesson/');
});
