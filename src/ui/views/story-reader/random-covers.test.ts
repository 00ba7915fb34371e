/**
 * Checks the covers of shared links on seeded random runs.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { drawCoverPicture } from '#figures/drawing/cover-picture.ts';
import { sampledCaseCount, seedsFor } from '#dev/testing/cases.ts';
import { tellTurningPoints } from '#figures/story/slides/turning-slides.ts';
import { factsOf } from '#figures/testing/run-facts.ts';
import { falseStatementsIn } from '#figures/testing/still-falsehoods.ts';
import { type History, shownHistory } from '#history/index.ts';
import { playRandomSteps } from '#history/testing/random-steps.ts';
import { MessageLedger } from '#ui/testing/message-ledger.ts';
import { falseRowReasons } from '#ui/testing/row-oracle.ts';
import { shortLiveRun, shortStepRun } from '#ui/testing/short-runs.ts';
import { faultyRun, replay, subjectOf } from '#ui/testing/told-runs.ts';
import { type CoverContents, coverContentsOf } from '#workers/simulation/cover/contents.ts';
import { pictureOfCover, stillOfCover } from '#workers/simulation/cover/picture.ts';
import { openHistoryAt } from '#workers/simulation/session/stop-conditions.ts';
import { sourceOf } from '#workers/simulation/story-text/turning-story.ts';
import { falseCoverSentences, isTrueTitleOf } from './testing/judged-slides.ts';

const PHONE = { width: 354, height: 344 };

const LEAD_UP = /^(?:First, .*?\. )?/;

/** A client is introduced wherever it is first named. */
const mainSentenceOf = (cause: string): string =>
  cause
    .replace(LEAD_UP, '')
    .replace(/[Cc]lient (?=C\d)/, '')
    .split('. ')[0]!;

/** A cause leaves out its point's heading if that is the title. `titled` is the cause under another title. */
const causeWithHeading = ({ title, cause }: CoverContents, titled: string): string =>
  mainSentenceOf(cause) === mainSentenceOf(titled) ? cause : cause.replace(LEAD_UP, `$&${title}. `);

function faultsOf(history: History, seen: Set<string>): readonly string[] {
  const [cover, titled] = ['', 'Mine'].map((title) => coverContentsOf(history, { title }));
  if (!cover || !titled) return [];
  const { events } = replay(subjectOf(history));
  const { run } = history.end;
  const { scene, moment, since } = cover;
  const still = stillOfCover(scene, false);
  const ledger = new MessageLedger(run);
  ledger.advanceTo(moment.events);
  const section = { run: factsOf(run, moment.events), start: since.events, end: moment.events };
  const drawing = JSON.stringify(drawCoverPicture(pictureOfCover(cover), PHONE));
  return [
    ...(isTrueTitleOf(history, cover.title, events) ? [] : [`the title “${cover.title}”`]),
    ...falseCoverSentences(history, { ...cover, cause: causeWithHeading(cover, titled.cause) }, events, seen),
    ...falseStatementsIn(section, still),
    ...falseRowReasons(ledger, scene, seen, still.rows),
    ...(/undefined|NaN|null/.test(cover.cause + drawing.replace(/"\w+":null/g, '')) ? ['a missing value'] : []),
    ...(run.options.disabledRules?.length && !/rules? off/i.test(cover.warning)
      ? ['no word of the rule that is off']
      : []),
  ];
}

function longLiveRun(seed: number): History {
  const { run, end } = faultyRun(seed, 3 + (seed % 3));
  return openHistoryAt(run, { at: end.now, events: end.events }, () => false, {});
}

test.each([
  ['a few actions in Live', 40, shortLiveRun],
  ['a few steps', 40, shortStepRun],
  ['many steps', 15, (seed: number) => shownHistory(playRandomSteps(seed, 45))],
  ['many faults in Live', 5, longLiveRun],
])('a cover says and shows nothing false: %s', (_, count, play) => {
  const seen = new Set<string>();
  expect(seedsFor(count).flatMap((seed) => faultsOf(play(seed), seen).map((fault) => `${seed}: ${fault}`))).toEqual([]);
  expect(seen.size).toBeGreaterThan(Math.min(count, sampledCaseCount(count)));
});

test.each([
  [8_400_089, 'the winner was denied its pre-votes earlier in the same step'],
  [8_400_137, 'a link from the leader loses every message'],
  [9_300_176, 'one pre-vote is denied for its log and for the leader'],
  [9_100_205, 'the last event is a pre-vote, which changes no server'],
])('the cover of the rare steps with seed %i is true: %s', (seed) =>
  expect(faultsOf(shownHistory(playRandomSteps(seed, 45)), new Set())).toEqual([]),
);

test('a cover’s picture starts before the first of its commits', () =>
  expect(faultsOf(longLiveRun(9_400_055), new Set())).toEqual([]));

test('a step-down is told before the request that the former leader rejects', () => {
  const history = shortLiveRun(8_400_052);
  const { slides } = tellTurningPoints(sourceOf(history, { captions: [], marks: [], serverNames: undefined }));
  expect(slides.slice(-4).map(({ headline }) => headline)).toEqual([
    'S2 steps down',
    'S2 rejects C1’s request',
    'C1 cannot tell whether x=3 took effect',
    'S2 deletes x=3',
  ]);
  expect(faultsOf(history, new Set())).toEqual([]);
});

test('a win does not tell the pre-vote that failed before it in the same step', () => {
  const { cause } = coverContentsOf(shownHistory(playRandomSteps(8_400_089, 45)), { title: 'Mine' })!;
  expect(cause).toContain('S4 wins term 2');
  expect(cause).not.toContain('pre-vote');
});
