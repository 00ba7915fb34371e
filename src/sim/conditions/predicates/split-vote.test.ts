import { expect, test } from 'vitest';
import {
  advanceTo,
  createWorld,
  defaultRun,
  executeCommand,
  findCommand,
  messagesInFlight,
  type SimEvent,
  processNextEvent,
} from '../../index.ts';
import type { ConditionName } from '../index.ts';
import { predicateFor } from './index.ts';

/** Plays steps such as "timeout 1" and "deliver 1 2", and returns the steps in which the condition is true. */
function stepsThatSatisfy(name: ConditionName, servers: number, script: string): readonly string[] {
  const world = createWorld({ ...defaultRun(1, servers), clock: 'manual' });
  advanceTo(world, 0);
  function play(step: string): SimEvent {
    const [command = '', firstArg, secondArg] = step.split(' ');
    const [from, to] = [Number(firstArg), Number(secondArg)];
    if (command === 'isolate') return executeCommand(world, 'partition', { sides: [[from]] });
    if (command !== 'deliver') return executeCommand(world, findCommand(command)!.id, { server: from });
    const message = messagesInFlight(world).findLast((candidate) => candidate.from === from && candidate.to === to)!;
    return executeCommand(world, 'deliver', { message: message.id });
  }
  return script.split(', ').filter((step) => {
    const event = play(step);
    expect(event.rejection).toBeNull();
    return predicateFor(name)(world, event, {});
  });
}

const TWO_VOTES_EACH = 'timeout 1, timeout 3, deliver 1 2, deliver 3 4, deliver 2 1, deliver 4 3, timeout 3';

test.each([
  ['two candidates get two of four votes each', 4, TWO_VOTES_EACH, ['deliver 3 4']],
  ['all three servers are candidates', 3, 'timeout 1, timeout 2, timeout 3', ['timeout 3']],
  ['the deciding voter is down', 3, 'crash 3, timeout 1, timeout 2', ['timeout 2']],
  ['the deciding voter is isolated', 3, 'isolate 3, timeout 1, timeout 2', ['timeout 2']],
  ['the last vote no longer matters', 5, 'timeout 1, timeout 2, timeout 3, timeout 4, timeout 5', ['timeout 4']],
])('reports a split vote once when %s', (_, servers, script, steps) => {
  expect(stepsThatSatisfy('voteSplits', servers, script)).toEqual(steps);
});

test.each([
  ['a single candidate times out twice', 3, 'timeout 1, timeout 1'],
  ['a voter can still decide between two candidates', 3, 'timeout 1, timeout 2, timeout 1'],
  ['the winning vote is still in flight', 3, 'timeout 1, deliver 1 3, timeout 2'],
  ['the winner has crashed', 3, 'timeout 1, deliver 1 3, deliver 3 1, crash 1, timeout 2'],
  ['the winner’s voter is in a later term', 5, 'timeout 1, deliver 1 2, deliver 1 3, timeout 3, timeout 4, timeout 5'],
  ['no majority is running', 5, 'crash 3, crash 4, crash 5, timeout 1, timeout 2'],
])('reports no split vote when %s', (_, servers, script) => {
  expect(stepsThatSatisfy('voteSplits', servers, script)).toEqual([]);
});

test('a candidate times out with or without a split vote', () => {
  expect(stepsThatSatisfy('candidateTimesOut', 4, TWO_VOTES_EACH)).toEqual(['timeout 3']);
  expect(stepsThatSatisfy('candidateTimesOut', 3, 'timeout 1, timeout 1')).toEqual(['timeout 1']);
});

test('in random runs without crashes, a term with a split vote never gets a leader', () => {
  let splitVoteCount = 0;
  for (let seed = 1; seed <= 30; seed++) {
    const run = defaultRun(seed, 3 + (seed % 3));
    const settings = { ...run.options.settings, electionTimeoutMin: 150_000, electionTimeoutMax: 165_000 };
    const world = createWorld({ ...run, options: { ...run.options, settings } });
    const splitTerms = new Set<number>();
    const termsWithLeader = new Set<number>();
    while (world.now < 1_000_000) {
      const event = processNextEvent(world)!;
      if (predicateFor('voteSplits')(world, event, {})) splitTerms.add(event.after!.persistent.currentTerm);
      if (event.after?.volatile.role.name === 'leader') termsWithLeader.add(event.after.persistent.currentTerm);
    }
    expect([...splitTerms].filter((term) => termsWithLeader.has(term))).toEqual([]);
    splitVoteCount += splitTerms.size;
  }
  expect(splitVoteCount).toBeGreaterThan(10);
});
