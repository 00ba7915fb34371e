import { expect, test } from 'vitest';
import {
  advanceTo,
  createWorld,
  defaultRun,
  executeCommand,
  messagesInFlight,
  parseRun,
  type Run,
  stateHash,
  processNextEvent,
} from '../index.ts';
import { followerOf, leaderOf, write } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';

function slowDiskRun(seed: number, options: Partial<Run['options']>): Run {
  const run = defaultRun(seed);
  const settings = { ...run.options.settings, latency: MS, jitter: 0, diskLatency: 5 * MS };
  return { ...run, options: { ...run.options, ...options, settings } };
}

/**
 * Returns a world in which S1 has just timed out. With the run option `requestVoteWithin` (microseconds), a candidate sends
 * RequestVote within that time instead of waiting for its disk.
 */
function worldWithCandidate(run: Run) {
  const world = createWorld(run, { runsSafetyChecks: false });
  for (let boots = 0; boots < 5; boots++) processNextEvent(world);
  executeCommand(world, 'timeout', { server: 1 });
  return world;
}

test('RequestVote waits until the new term is on disk (PS-1), unless requestVoteWithin is set', () => {
  expect(messagesInFlight(worldWithCandidate(slowDiskRun(1, {})))).toEqual([]);
  const sentRequests = messagesInFlight(worldWithCandidate(slowDiskRun(1, { requestVoteWithin: 3 * MS })));
  expect(sentRequests.map(({ to }) => to)).toEqual([2, 3, 4, 5]);
});

test('with requestVoteWithin, a candidate sends all requests after one random delay within that limit', () => {
  const delays = Array.from({ length: 50 }, (_, seed) => {
    const delays = messagesInFlight(worldWithCandidate(slowDiskRun(seed, { requestVoteWithin: 3 * MS }))).map(
      ({ deliverAt }) => deliverAt - MS,
    );
    expect(new Set(delays).size).toBe(1);
    return delays[0]!;
  });
  expect(Math.min(...delays)).toBeGreaterThanOrEqual(0);
  expect(Math.max(...delays)).toBeLessThanOrEqual(3 * MS);
  expect(new Set(delays).size).toBeGreaterThan(40);
});

/** Otherwise, late votes could elect a server that has since crashed and lost the log that they were granted for. */
test('RequestVote waits until the candidate’s log is on disk, even with requestVoteWithin', () => {
  const world = createWorld(slowDiskRun(1, { requestVoteWithin: 0 }));
  advanceTo(world, 1000 * MS);
  const node = world.nodes[followerOf(world) - 1]!;
  const requests = () =>
    messagesInFlight(world).filter(({ from, body }) => from === node.id && body.type === 'RequestVoteRequest');
  write(world, 'x', '1', leaderOf(world));
  while (node.server.persistent.log.length < 2) processNextEvent(world);
  executeCommand(world, 'timeout', { server: node.id });
  expect([node.durable.log.length, requests().length]).toEqual([1, 0]);
  while (node.durable.log.length < 2) processNextEvent(world);
  advanceTo(world, world.now + MS / 2);
  expect(requests()).toHaveLength(4);
});

test('the candidate’s own vote counts only once it is on disk (PS-2), even with requestVoteWithin', () => {
  const world = worldWithCandidate(slowDiskRun(1, { requestVoteWithin: 0 }));
  const role = () => world.nodes[0]!.server.volatile.role;
  // `votes` is indexed by server id, and 1 means a granted vote. A 'written' event is a finished disk write.
  expect(role()).toMatchObject({ name: 'candidate', votes: [0, 0, 0, 0, 0, 0] });
  while (processNextEvent(world)!.kind !== 'written' || world.currentEvent.server !== 1);
  expect(role()).toMatchObject({ votes: [0, 1, 0, 0, 0, 0] });
});

test('writeJitter adds a random delay within that limit to a disk write', () => {
  const dueTimes = Array.from({ length: 50 }, (_, seed) => {
    const world = worldWithCandidate(slowDiskRun(seed, { writeJitter: 4 * MS }));
    return world.nodes[0]!.pendingWrites[0]!.dueAt;
  });
  expect(Math.min(...dueTimes)).toBeGreaterThanOrEqual(5 * MS);
  expect(Math.max(...dueTimes)).toBeLessThanOrEqual(9 * MS);
  expect(new Set(dueTimes).size).toBeGreaterThan(40);
});

test('writeJitter and requestVoteWithin have no effect without disk latency', () => {
  const hashes = [{}, { writeJitter: 4 * MS, requestVoteWithin: 3 * MS }].map((options) => {
    const run = defaultRun(7);
    const world = createWorld({ ...run, options: { ...run.options, ...options } });
    for (let events = 0; events < 500; events++) processNextEvent(world);
    return stateHash(world);
  });
  expect(hashes[1]).toBe(hashes[0]);
});

test('parseRun keeps writeJitter and requestVoteWithin, and rejects an invalid value', () => {
  const run = slowDiskRun(1, { writeJitter: 5 * MS, requestVoteWithin: 6 * MS });
  expect(parseRun(run)).toEqual({ ok: true, run });
  expect(parseRun(slowDiskRun(1, {}))).toEqual({ ok: true, run: slowDiskRun(1, {}) });
  expect(parseRun(slowDiskRun(1, { requestVoteWithin: -1 }))).toEqual({
    ok: false,
    problem: 'The option “requestVoteWithin” must be a whole number from 0 to 1000000.',
  });
});
