/** Judges the slides of the demonstrations that teachers give. */
import { describe, expect, test } from 'vitest';
import { FIRST_SEED, sampleOf, seedsFor } from '#dev/testing/cases.ts';
import { tellContinuation } from '#figures/story/slides/continuation-slide.ts';
import { tellTurningPoints } from '#figures/story/slides/turning-slides.ts';
import { textOf } from '#figures/testing/told-slides.ts';
import { advance, endMoment, type History } from '#history/index.ts';
import { type Demonstration, DEMONSTRATIONS, playInLive, playInSteps } from '#history/testing/demonstrations.ts';
import type { Changes } from '#history/testing/steps.ts';
import { DISABLED_RULE_IDS } from '#raft/disabled-rules/index.ts';
import { OPTIONS } from '#sim/index.ts';
import { replay, subjectOf } from '#ui/testing/told-runs.ts';
import { slideSourceOf } from '#workers/simulation/story-text/automatic-slides.ts';
import { isUnjudged, isUnjudgedTitle } from './testing/cause-oracle.ts';
import { falseContinuationSentences, falseSentences, isTrueTitleOf } from './testing/judged-slides.ts';

function faultsOf(history: History): readonly string[] {
  const source = slideSourceOf(history, [], undefined);
  const [{ title, slides }, continuation] = [tellTurningPoints(source), tellContinuation(source)];
  const { events } = replay(subjectOf(history));
  const seen = new Set<string>();
  const faults = [
    ...falseSentences(history, slides, events, seen, history.end),
    ...(isTrueTitleOf(history, title, events) ? [] : [`the title “${title}”`]),
    ...(isUnjudgedTitle(title) ? [`no claim judges the title “${title}”`] : []),
    ...[title, ...slides.map(textOf)].filter((text) => /undefined|NaN|null|S0\b/.test(text)),
  ];
  if (continuation) {
    const recorded = endMoment(history);
    advance(history, continuation.moment.now);
    faults.push(
      ...falseContinuationSentences(history, recorded, continuation, replay(subjectOf(history)).events, seen),
    );
  }
  return [...faults, ...[...seen].filter(isUnjudged).map((sentence) => `no claim judges “${sentence}”`)];
}

function check(demonstration: Demonstration, play: typeof playInLive, seed: number, changes: Changes = {}): void {
  const name = `${demonstration.name}: ${play.name}, seed ${seed}, ${JSON.stringify(changes)}`;
  expect.soft(faultsOf(play(demonstration, seed, changes)), name).toEqual([]);
}

const OTHER_VARIANTS: readonly Changes[] = [
  ...OPTIONS.filter(({ id }) => id !== 'preVote').map(({ id, default: isOn }) => ({ [id]: !isOn })),
  ...DISABLED_RULE_IDS.map((rule) => ({ disabledRules: [rule] })),
];

test('a sample of the demonstrations has no false cause or count', () =>
  DEMONSTRATIONS.forEach((demonstration, i) => {
    check(demonstration, playInLive, 1, { preVote: i % 2 === 1 });
    check(demonstration, playInSteps, 1, i % 2 === 0 ? { disabledRules: ['halfIsEnough'] } : {});
  }));

describe.each(DEMONSTRATIONS)('$name has no false cause or count', { tags: ['slow'] }, (demonstration) => {
  test.each([false, true])('with PreVote %s', (preVote) => {
    for (const seed of seedsFor(16)) check(demonstration, playInLive, seed, { preVote });
    for (const seed of seedsFor(3)) check(demonstration, playInSteps, seed, { preVote });
  });

  test('with each other option, and with each rule off', () =>
    // Each variant is in the sample of several demonstrations.
    sampleOf(OTHER_VARIANTS, { offset: DEMONSTRATIONS.indexOf(demonstration) }).forEach((changes) => {
      const seed = FIRST_SEED + OTHER_VARIANTS.indexOf(changes);
      for (const play of [playInLive, playInSteps]) check(demonstration, play, seed, changes);
    }));
});
