/** @module-tag slow */
/** A combined run is a random run that mixes faults, clients, starting logs, option changes and membership changes. */
import { describe, expect, test, vi } from 'vitest';
import { CATCH_UP_RULES } from '#raft/membership/catch-up.ts';
import { FIRST_SEED, scaledCaseCount } from '#dev/testing/cases.ts';
import { MEMBERSHIP_HANDLERS } from '../command-handlers/membership.ts';
import { type CombinedRunResult, simulateCombinedRun } from './combined-runs.ts';
import { createWorld, newestLeader, processNextEvent } from '../index.ts';
import { judgeServers } from '../starting-logs/validity.ts';

const SEEDS_PER_TEST = 20;
const seedsFrom = (firstSeed: number) => Array.from({ length: SEEDS_PER_TEST }, (_, i) => firstSeed + i);

test.each(Array.from({ length: scaledCaseCount(1) }, (_, i) => FIRST_SEED + i * SEEDS_PER_TEST))(
  'combined runs are safe, linearizable and live: seeds from %i',
  (firstSeed) => {
    for (const seed of seedsFrom(firstSeed)) {
      // `pausedActivity` is the first event in which a paused server acted, which must never happen.
      const { violations, livenessFailure, pausedActivity, verdict } = simulateCombinedRun(seed);
      // `npm run raftarium -- swarm --only combined --seeds <seed>` prints a link to the run.
      expect([seed, violations, livenessFailure, pausedActivity, verdict.kind]).toEqual([
        seed,
        [],
        '',
        null,
        'linearizable',
      ]);
    }
  },
);

test('one run can combine starting logs, clients, switched options and several new servers', () => {
  const combinesAll = ({ run, events, operations }: CombinedRunResult) => {
    const world = createWorld(run, { runsSafetyChecks: false });
    const observedFeatures = new Set<string>();
    while (world.events < events) {
      const serverCountBefore = world.nodes.length;
      const { command, rejection } = processNextEvent(world)!;
      if (command?.name === 'setOption' && rejection === null) observedFeatures.add('switch');
      if (world.nodes.length > serverCountBefore + 1) observedFeatures.add('several servers');
    }
    const hasLogs = run.initial?.some(({ log }) => log.length > 0) === true;
    if (hasLogs) expect(judgeServers(run.initial!).kind).toBe('possible');
    return hasLogs && observedFeatures.size === 2 && operations.some(({ outcome }) => outcome === 'done');
  };
  expect(seedsFrom(1).some((seed) => combinesAll(simulateCombinedRun(seed)))).toBe(true);
});

describe('combined runs detect an injected bug:', () => {
  const someRunFails = (isFailure: (result: CombinedRunResult) => boolean) =>
    seedsFrom(1).some((seed) => isFailure(simulateCombinedRun(seed)));

  test('a catch-up phase that continues as long as any new server makes progress', () => {
    // `extendsRound` decides whether a catch-up round gets more time after a timeout.
    vi.spyOn(CATCH_UP_RULES, 'progressExtendsRound').mockReturnValue(true);
    expect(someRunFails(({ livenessFailure }) => livenessFailure === 'membershipChangeUnfinished')).toBe(true);
  });

  test('a paused leader that accepts a membership change', () => {
    const { addServer } = MEMBERSHIP_HANDLERS;
    const { check } = addServer;
    vi.spyOn(addServer, 'check').mockImplementation((world, args) =>
      args.leader === 0 && newestLeader(world) !== null ? null : check(world, args),
    );
    expect(someRunFails(({ pausedActivity }) => pausedActivity !== null)).toBe(true);
  });
});
