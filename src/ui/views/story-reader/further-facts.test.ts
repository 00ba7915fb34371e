/** Checks on seeded changes of leader what the slides and the panels say beyond their turning points. */
import { range } from 'd3';
import { expect, test } from 'vitest';
import { FIRST_SEED, HAS_ALL_DEFAULT_SEEDS, scaledCaseCount, seedsFor } from '#dev/testing/cases.ts';
import { tell, tellStory } from '#figures/testing/told-slides.ts';
import { type History, shownHistory, worldAt } from '#history/index.ts';
import { afterEvents, type Moment } from '#history/record/moment.ts';
import { elect, manualRun, playSteps, replicate, tryStep } from '#history/testing/steps.ts';
import { messagesInFlight, type World } from '#sim/index.ts';
import { createRandomSource, oneIn, pickRandom, type RandomSource } from '#sim/random-runs/random-source.ts';
import type { StepInput } from '#sim/steps/definitions.ts';
import { addressOf } from '#sim/steps/message-addresses.ts';
import { leaderOf } from '#sim/testing/fixtures.ts';
import { replay, subjectOf } from '#ui/testing/told-runs.ts';
import { listAutomaticSlides } from '#workers/simulation/story-text/automatic-slides.ts';
import { FURTHER_CLAIMS } from './testing/further-facts-oracle.ts';
import { falseSentences } from './testing/judged-slides.ts';

/** An action is listed as often as it is likely. */
function stepsFor(world: World, random: RandomSource, value: number): readonly StepInput[] {
  const [leader, server] = [leaderOf(world), pickRandom(world.nodes, random).id];
  const message = pickRandom(messagesInFlight(world), random);
  const args = message && addressOf(world, message.id);
  const write = { name: 'write', args: { op: 'set', key: 'x', value: `${value}`, target: leader } };
  const delivery = args ? [{ name: 'deliver', args }] : [];
  return [
    ...[write, write, write, ...delivery, ...delivery, ...delivery, ...delivery],
    ...[replicate(), replicate(), replicate(), elect(server), elect(server), elect(server)],
    { name: 'timeout', args: { server } },
    { name: 'crash', args: { server: leader } },
    { name: 'restart', args: { server } },
    { name: 'partition', args: { sides: [[leader]] } },
    { name: 'healAll', args: {} },
    { name: 'healAll', args: {} },
  ] as StepInput[];
}

/** Elections overlap if their messages are delivered one by one. */
function electionStepsFor(world: World, random: RandomSource, value: number): readonly StepInput[] {
  const steps = stepsFor(world, random, value);
  return steps.filter(({ name }) => name === 'deliver' || name === 'timeout');
}

function changesOfLeader(seed: number): History {
  const random = createRandomSource(seed);
  const options = { noop: oneIn(2, random), preVote: oneIn(6, random) };
  const isByHand = seed % 4 === 0;
  const branches = playSteps(manualRun(pickRandom([3, 3, 5], random), options, seed), isByHand ? [] : [elect(1)]);
  for (const value of range(8 + random(16))) {
    const steps = (isByHand ? electionStepsFor : stepsFor)(shownHistory(branches).world, random, value);
    tryStep(branches, pickRandom(steps, random));
  }
  return shownHistory(branches);
}

const PATTERNS = FURTHER_CLAIMS.map(([pattern]) => new RegExp(`^(?:${pattern})$`));

/** The panels' other sentences are those of the slides. Adds the patterns that occur to `seen`. */
function faultsOf(history: History, seen: Set<RegExp>): readonly string[] {
  const { slides } = tell(history);
  const panels = listAutomaticSlides(history, { captions: [], marks: [], automaticStart: 0, serverNames: undefined });
  const { events } = replay(subjectOf(history));
  const worldAfter = (count: number): World => worldAt(history, afterEvents(count));
  function falseIn({ moment, note }: { readonly moment: Moment; readonly note: string }): readonly string[] {
    const world = worldAfter(moment.events);
    const evidence = { headline: '', allEvents: events, events, world, latest: world, worldAfter };
    return note.split(/\.(?: |$)/).filter((sentence) =>
      PATTERNS.some((pattern, i) => {
        const groups = pattern.exec(sentence)?.slice(1);
        return groups && seen.add(pattern) && !FURTHER_CLAIMS[i]![1](evidence, ...groups);
      }),
    );
  }
  return [
    ...falseSentences(history, slides, events, new Set(), history.end),
    ...panels.flatMap(falseIn),
    ...[...slides, ...panels].flatMap(({ note }) => /.*\d\. \d.*/.exec(note) ?? []),
  ];
}

function checkSeeds(seeds: readonly number[]): Set<RegExp> {
  const seen = new Set<RegExp>();
  for (const seed of seeds) expect.soft(faultsOf(changesOfLeader(seed), seen), `seed ${seed}`).toEqual([]);
  return seen;
}

test('a few changes of leader are told truly', () =>
  void checkSeeds(range(FIRST_SEED, FIRST_SEED + scaledCaseCount(20))));

test('many changes of leader are told truly, with every such sentence', { tags: ['slow'] }, () => {
  const seen = checkSeeds(seedsFor(400, 20));
  // Random steps rarely leave a follower with extra entries just after those that its leader has matched.
  const longerLog =
    'servers: 3; options: no noop; elect S1; write; replicate; isolate S1; write at S1; elect S2; heal; heartbeat S2; heartbeat S2';
  expect(faultsOf(tellStory(...longerLog.split('; ')).history, seen)).toEqual([]);
  if (HAS_ALL_DEFAULT_SEEDS) expect(PATTERNS.filter((pattern) => !seen.has(pattern))).toEqual([]);
});
