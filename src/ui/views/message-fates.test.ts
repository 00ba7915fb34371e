import { describe, expect, test } from 'vitest';
import { FIRST_SEED, HAS_ALL_DEFAULT_SEEDS, sampledCaseCount, scaledCaseCount } from '#dev/testing/cases.ts';
import { GENERATED_ACTIONS, type Mode, playEveryAction } from '#history/testing/every-action.ts';
import { COMMANDS } from '#sim/commands/index.ts';
import { canBeStep, STEP_DEFINITIONS } from '#sim/steps/definitions.ts';
import { falseFatesIn } from '#ui/testing/fate-check.ts';

const ATTEMPTS = 50;

const COMMAND_NAMES = COMMANDS.map(({ id }) => id).filter((id) => id !== 'step');
const OFFERED = {
  live: COMMAND_NAMES,
  steps: [...STEP_DEFINITIONS.map(({ id }) => id), ...COMMAND_NAMES.filter(canBeStep)],
};

function check(mode: Mode, firstSeed: number, count: number) {
  const [seen, played] = [new Set<string>(), new Set<string>()];
  const findings = Array.from({ length: count }, (_, i) => firstSeed + i).flatMap((seed) => {
    const { history, moments, actionNames } = playEveryAction(seed, mode, ATTEMPTS);
    for (const name of actionNames) played.add(name);
    return falseFatesIn(history, moments, seen)
      .slice(0, 2)
      .map((finding) => `Seed ${seed}. ${finding}`);
  });
  return { findings, seen: [...seen], unplayed: OFFERED[mode].filter((name) => !played.has(name)) };
}

test('the generator has every command and step', () => {
  expect(new Set(GENERATED_ACTIONS)).toEqual(new Set([...OFFERED.live, ...OFFERED.steps]));
});

test('Why? is true of two leaders of one term that send each other entries', () =>
  expect(check('live', 9_200_175, 1).findings).toEqual([]));

test('a follower that has since installed a snapshot no longer says what its log lacked', () =>
  expect(check('steps', 9_400_377, 1).findings).toEqual([]));

describe.each(['live', 'steps'] as const)(
  'tallies, arrows and Why? agree with the servers and the network (%s)',
  (mode) => {
    test('in a few random runs', () => {
      expect(check(mode, FIRST_SEED, 8).findings).toEqual([]);
    });

    test(
      'in runs with every action that the page offers',
      { tags: ['slow'], timeout: scaledCaseCount(300_000) },
      () => {
        const { findings, seen, unplayed } = check(mode, FIRST_SEED + 8, sampledCaseCount(125));
        expect(findings).toEqual([]);
        if (!HAS_ALL_DEFAULT_SEEDS) return;
        expect(unplayed).toEqual([]);
        expect(seen).toEqual(
          expect.arrayContaining([
            ...['voteInFlight', 'voteLost', 'voteTooLate', 'requestLost', 'awaitingReply'].map(
              (note) => `cell: ${note}`,
            ),
            ...['lost', 'voteLost', 'requestInFlight', 'responseInFlight'].map((reason) => `vote: ${reason}`),
            ...['lost', 'requestInFlight', 'consistencyCheckWillFail', 'client: crashed'],
            ...(mode === 'steps' ? ['yes: term', 'yes: length', 'no: term', 'no: length', 'no: entry'] : []).map(
              (reason) => `row: ${reason}`,
            ),
          ]),
        );
      },
    );
  },
);
