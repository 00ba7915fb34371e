import { describe, expect, test } from 'vitest';
import { advanceTo, executeCommand, forkWorld, messagesInFlight, type World } from '../../sim/index.ts';
import { appendItem } from '../../sim/util/append-only-list.ts';
import type { Violation } from '../../sim/state/types.ts';
import { leaderOf, settledWorld, write } from '../../sim/testing/fixtures.ts';
import { MS } from '../../sim/util/time.ts';
import { diffWorlds } from './differences.ts';

function twoWorlds(): { a: World; b: World; leader: number; others: number[] } {
  const a = settledWorld();
  const leader = leaderOf(a);
  return { a, b: forkWorld(a), leader, others: [1, 2, 3, 4, 5].filter((id) => id !== leader) };
}

test('counts each violated safety property once, however often it is violated', () => {
  const { a, b } = twoWorlds();
  const violation = { conflictingEvent: -1, servers: [1], term: 2, facts: {} } as const;
  const violations = [
    { ...violation, check: 'leaderCompleteness', event: 8, index: 1 },
    { ...violation, check: 'stateMachineSafety', event: 8, index: 1 },
    { ...violation, check: 'stateMachineSafety', event: 9, index: 2 },
  ] as const;
  b.violations = violations.reduce(appendItem<Violation>, b.violations);
  expect(diffWorlds(a, b)).toEqual([{ what: 'violations', servers: [], a: 0, b: 2 }]);
  a.violations = violations.slice(0, 2).reduce(appendItem<Violation>, a.violations);
  expect(diffWorlds(a, b)).toEqual([]);
});

test('finds no differences between a world and its copy', () => {
  const { a, b } = twoWorlds();
  expect(diffWorlds(a, b)).toEqual([]);
});

test('lists role differences first, and groups servers that differ in the same way', () => {
  const { a, b, leader } = twoWorlds();
  executeCommand(b, 'crash', { server: leader });
  for (const world of [a, b]) advanceTo(world, 2000 * MS);
  const differences = diffWorlds(a, b);
  const newLeader = leaderOf(b);
  const followers = [1, 2, 3, 4, 5].filter((id) => id !== leader && id !== newLeader);
  expect(differences[0]).toEqual({ what: 'role', servers: [newLeader], a: 'follower', b: 'leader' });
  expect(differences).toContainEqual({ what: 'currentTerm', servers: [...followers, newLeader].sort(), a: 1, b: 2 });
  expect(differences).toContainEqual({ what: 'status', servers: [leader], a: 'up', b: 'down' });
  expect(differences).toContainEqual({ what: 'log', servers: [...followers, newLeader].sort(), a: '1', b: '1 2' });
  const order = ['role', 'currentTerm', 'votedFor', 'leaderId', 'status', 'log', 'commitIndex', 'lastApplied'];
  const kinds = [...new Set(differences.map(({ what }) => what))].filter((what) => order.includes(what));
  expect(kinds).toEqual(order);
  // The volatile state of a crashed server is not compared.
  expect(differences.filter(({ what, servers }) => what === 'commitIndex' && servers.includes(leader))).toEqual([]);
});

test('gives the same differences with the values swapped when the worlds are swapped', () => {
  const { a, b, leader } = twoWorlds();
  executeCommand(b, 'crash', { server: leader });
  advanceTo(b, 2000 * MS);
  write(a, 'x', '1');
  const swappedDifferences = diffWorlds(b, a).map((difference) => ({
    ...difference,
    a: difference.b,
    b: difference.a,
  }));
  expect(swappedDifferences).toEqual(diffWorlds(a, b));
});

test('reports the vote count of a candidate', () => {
  const { a, b, others: followerIds } = twoWorlds();
  const [candidate] = followerIds as [number];
  executeCommand(b, 'timeout', { server: candidate });
  const votes = diffWorlds(a, b).find(({ what }) => what === 'votes');
  expect(votes).toEqual({ what: 'votes', servers: [candidate], a: 0, b: 1 });
});

describe('messages', () => {
  test('are reported by count when the counts differ', () => {
    const { a, b, leader } = twoWorlds();
    write(b, 'x', '1', leader);
    expect(diffWorlds(a, b)).toEqual([
      { what: 'messages', servers: [], a: messagesInFlight(a).length, b: messagesInFlight(b).length },
    ]);
  });

  test('are reported by kind, sender and receiver when the counts are equal', () => {
    const { a, b, leader } = twoWorlds();
    const follower = leader === 1 ? 2 : 1;
    write(a, 'x', '1', leader);
    write(b, 'x', '1', follower);
    expect(diffWorlds(a, b)).toEqual([
      { what: 'messages', servers: [], a: `clientRequest client-S${leader}`, b: `clientRequest client-S${follower}` },
    ]);
    executeCommand(a, 'timeout', { server: follower });
    executeCommand(b, 'heartbeat', { server: leader });
    expect(diffWorlds(a, b).find(({ what }) => what === 'messages')).toMatchObject({
      a: expect.stringContaining(`requestVote S${follower}-S`),
      b: expect.stringContaining(`heartbeat S${leader}-S`),
    });
  });
});

describe('cut links', () => {
  const cutsOf = (a: World, b: World) => diffWorlds(a, b).find(({ what }) => what === 'cuts');

  test('reports a partition by its sides, and a healthy network as 0', () => {
    const { a, b } = twoWorlds();
    executeCommand(b, 'partition', { sides: [[1, 2]] });
    expect(cutsOf(a, b)).toEqual({ what: 'cuts', servers: [], a: 0, b: '1 2 | 3 4 5' });
  });

  test('reports two-way and one-way cuts of single links', () => {
    const { a, b } = twoWorlds();
    executeCommand(a, 'cut', { a: 1, b: 2 });
    executeCommand(b, 'cutOneWay', { from: 3, to: 1 });
    expect(cutsOf(a, b)).toMatchObject({ a: 'S1-S2', b: 'S3 to S1' });
  });
});

test('reports a snapshot as its own difference, not as a shorter log', () => {
  const { a, b, leader } = twoWorlds();
  for (const world of [a, b]) {
    for (const value of ['1', '2', '3']) write(world, 'x', value);
    advanceTo(world, 2000 * MS);
  }
  expect(diffWorlds(a, b)).toEqual([]);
  executeCommand(b, 'compact', { server: leader, upTo: 3 });
  expect(diffWorlds(a, b)).toEqual([{ what: 'snapshot', servers: [leader], a: 0, b: 3 }]);
});
