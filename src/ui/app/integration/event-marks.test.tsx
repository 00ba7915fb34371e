/** @module-tag slow */
import { screen } from '@testing-library/react';
import { greatest } from 'd3';
import { expect, test } from 'vitest';
import { writeRunLink } from '#formats/link/writer.ts';
import { endMoment, shownHistory } from '#history/index.ts';
import { crash, elect, manualRun, message, playSteps, replicate, timeout, WRITE } from '#history/testing/steps.ts';
import type { StepInput } from '#sim/steps/definitions.ts';
import { press } from '#ui/testing/input.ts';
import {
  button,
  clusterView,
  headline,
  openCluster,
  region,
  seekHeadline,
  switchMode,
} from '#ui/testing/playground.ts';
import { renderApp, user, waitUntil } from '#ui/testing/render-app.tsx';
import { givePictureSize } from '#ui/testing/picture-size.ts';

async function openSteps(...steps: readonly StepInput[]): Promise<void> {
  givePictureSize();
  const history = shownHistory(playSteps(manualRun(5, { noop: false }), steps));
  const end = endMoment(history);
  await renderApp(
    await writeRunLink({ run: history.end.run, moment: end, end, branches: null, viewState: {}, title: '' }),
  );
  await waitUntil(() => expect(button(/^Next/)).toBeVisible());
}

const eventMarks = (): readonly string[] =>
  [...clusterView().querySelectorAll('[data-draws^="event-"]')].map(
    (mark) => mark.textContent || mark.getAttribute('data-draws')!,
  );
const fadedLineCount = (): number => clusterView().querySelectorAll('g[data-faded]').length;
const comparedLogs = (): readonly string[] =>
  screen.queryAllByLabelText(/^Compared/).map((mark) => mark.getAttribute('aria-label')!);
const timerCount = (): number => document.querySelectorAll('[aria-description*="Timeout in"]').length;

test('paused Live marks the server that acts and its message, until it plays', async () => {
  await openCluster();
  await seekHeadline(/times out/);
  expect([eventMarks(), fadedLineCount()]).toEqual([[`event-server:${headline()[1]}`], 0]);
  await seekHeadline(/votes for/);
  const voter = headline()[1];
  expect([eventMarks(), fadedLineCount()]).toEqual([[`event-server:${voter}`, `RequestVote to S${voter}`], 3]);
  await user.click(button('Play'));
  expect([eventMarks(), fadedLineCount()]).toEqual([[], 0]);
});

test('a denial for an out-of-date log marks both log ends, in both modes', async () => {
  await openSteps(elect(1), WRITE, replicate(2, 3), crash(1), timeout(5), message('deliver', 5, 2));
  const marks = ['Compared for the vote: S2’s last entry, at index 1.', 'Compared for the vote: S5’s empty log.'];
  await waitUntil(() => expect(comparedLogs()).toEqual(marks));
  await switchMode('Live');
  await waitUntil(() => expect(region('Logs').textContent.match(/Compared[^.]*\./g)).toEqual(marks));
});

test('a denial by a server that has already voted marks no log', async () => {
  await openSteps(elect(1), WRITE, replicate(), timeout(2), timeout(3), message('deliver', 2, 3));
  expect([headline(), comparedLogs()]).toEqual(['S3 denies S2 a vote', []]);
});

test('Step by step shows the timers only before the timeout that is due first', async () => {
  await openSteps(elect(1), replicate(), crash(1));
  await waitUntil(() => expect(timerCount()).toBe(4));
  await press('ArrowRight');
  await waitUntil(() => expect(document.body).toHaveTextContent('timer ended first'));
  expect(timerCount()).toBe(0);
  await press('ArrowLeft');
  await waitUntil(() => expect(timerCount()).toBe(4));
});

test('the timers are hidden before a row that forces a later timer’s server to time out', async () => {
  const steps = [elect(1), replicate(), crash(1)];
  const { nodes } = shownHistory(playSteps(manualRun(5, { noop: false }), steps)).end;
  const latest = greatest(nodes.slice(1), ({ electionTimer }) => electionTimer.deadline)!;
  await openSteps(...steps, timeout(latest.id));
  await press('ArrowLeft');
  await waitUntil(() => expect(headline()).toMatch(/S1 crashes/));
  expect(timerCount()).toBe(0);
});
