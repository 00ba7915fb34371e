import { describe, expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from '../settings/settings.ts';
import {
  advanceTo,
  commandRejectionText,
  createWorld,
  defaultRun,
  executeCommand,
  forkWorld,
  messagesInFlight,
  nextEventTime,
  type RunCommand,
  stateHash,
  processNextEvent,
  toArray,
  type World,
} from '../index.ts';
import { followerOf, leaderOf, runWith, settledWorld, write } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';

const switchToManual = (world: World) => executeCommand(world, 'setClock', { clock: 'manual' });
const switchToAuto = (world: World) => executeCommand(world, 'setClock', { clock: 'auto' });

/** Returns a world in the middle of replication, with messages in flight, timers running and a client waiting. */
function worldDuringReplication(diskLatency = 0): World {
  const world = settledWorld(runWith({ diskLatency, electionTimeoutMin: 300 * MS, electionTimeoutMax: 600 * MS }));
  advanceTo(world, 3000 * MS);
  write(world, 'x', '1');
  while (messagesInFlight(world).length < 4) processNextEvent(world);
  return world;
}

const deadlines = (world: World): number[] => world.nodes.map(({ electionTimer }) => electionTimer.deadline);

describe('switching to the manual clock', () => {
  test('holds all messages in flight and stops automatic events', () => {
    const world = worldDuringReplication(5 * MS);
    const inFlightIds = messagesInFlight(world).map(({ id }) => id);
    const deadlinesBefore = deadlines(world);
    switchToManual(world);
    const { events } = world;
    expect(messagesInFlight(world).map(({ id }) => id)).toEqual(inFlightIds);
    expect(messagesInFlight(world).every(({ fate, deliverAt }) => fate === 'held' && deliverAt === Infinity)).toBe(
      true,
    );
    advanceTo(world, 60_000 * MS);
    expect([world.events, nextEventTime(world)]).toEqual([events, Infinity]);
    // The timers keep their deadlines, so their order is still visible.
    expect(deadlines(world)).toEqual(deadlinesBefore);
  });

  test('also holds messages that were going to be lost', () => {
    const world = settledWorld();
    // The loss rate is in thousandths, so every message is lost.
    executeCommand(world, 'changeSetting', { setting: 'loss', value: 1000 });
    executeCommand(world, 'heartbeat', { server: leaderOf(world) });
    expect(messagesInFlight(world).every(({ fate }) => fate === 'lose')).toBe(true);
    switchToManual(world);
    const [message] = messagesInFlight(world);
    expect(executeCommand(world, 'deliver', { message: message!.id }).lossReason).toBeNull();
  });

  test('makes a waiting client retry immediately', () => {
    const world = createWorld(defaultRun(1));
    advanceTo(world, 0);
    write(world, 'x', '1', 2);
    // Run until S2 has replied that it knows no leader.
    while (world.clients.pendingOperations[0]!.request === 1) processNextEvent(world);
    switchToManual(world);
    const { operation, at } = processNextEvent(world)!;
    expect([operation!.attempts, at]).toEqual([2, world.now]);
    expect([messagesInFlight(world)[0]!.fate, processNextEvent(world)]).toEqual(['held', null]);
  });
});

describe('switching to the automatic clock', () => {
  test('sends the held messages, and the cluster makes progress', () => {
    const world = worldDuringReplication();
    switchToManual(world);
    advanceTo(world, world.now + 20 * MS);
    switchToAuto(world);
    const { latency, jitter } = world.settings;
    for (const { deliverAt, fate } of messagesInFlight(world)) {
      expect(deliverAt).toBeGreaterThanOrEqual(world.now + latency);
      expect(deliverAt).toBeLessThanOrEqual(world.now + latency + jitter);
      expect(fate).toBe('arrive');
    }
    advanceTo(world, world.now + 500 * MS);
    expect(world.nodes.map(({ stateMachine }) => stateMachine.values)).toEqual(Array(5).fill(['1']));
  });

  test('fires overdue timers immediately in deadline order, and keeps the other deadlines', () => {
    const world = settledWorld();
    switchToManual(world);
    for (const message of messagesInFlight(world)) executeCommand(world, 'drop', { message: message.id });
    const followers = world.nodes.filter(({ id }) => id !== leaderOf(world));
    const followersByDeadline = [...followers].sort((a, b) => a.electionTimer.deadline - b.electionTimer.deadline);
    const [firstTimer, secondTimer, thirdTimer, lastTimer] = followersByDeadline.map(({ id, electionTimer }) => ({
      id,
      deadline: electionTimer.deadline,
    }));
    const now = thirdTimer!.deadline;
    executeCommand(world, 'crash', { server: leaderOf(world) });
    advanceTo(world, now);
    switchToAuto(world);
    expect(lastTimer!.deadline).toBeGreaterThan(now);
    const timeoutEvents = [1, 2, 3].map(() => processNextEvent(world)!);
    expect(timeoutEvents.map(({ timer, server, at }) => [timer, server, at])).toEqual(
      [firstTimer, secondTimer, thirdTimer].map((timer) => ['election', timer!.id, now]),
    );
    expect(world.nodes[lastTimer!.id - 1]!.electionTimer.deadline).toBe(lastTimer!.deadline);
  });

  test('completes pending disk writes in order, and none in the past', () => {
    const world = worldDuringReplication(40 * MS);
    while (leaderOf(world) === 0 || world.nodes[leaderOf(world) - 1]!.pendingWrites.length === 0)
      processNextEvent(world);
    const node = world.nodes[leaderOf(world) - 1]!;
    const [oldestWrite] = node.pendingWrites;
    switchToManual(world);
    write(world, 'y', '2', node.id);
    executeCommand(world, 'deliver', { message: messagesInFlight(world).at(-1)!.id });
    const issuedWriteIds = node.pendingWrites.map((pendingWrite) => pendingWrite.write);
    expect(issuedWriteIds.length).toBeGreaterThan(1);
    advanceTo(world, oldestWrite!.dueAt + MS);
    switchToAuto(world);
    const finishedWriteIds: number[] = [];
    while (finishedWriteIds.length < issuedWriteIds.length) {
      const { kind, server, at } = processNextEvent(world)!;
      expect(at).toBeGreaterThanOrEqual(oldestWrite!.dueAt + MS);
      if (kind === 'written' && server === node.id) finishedWriteIds.push(node.lastDurableWriteId);
    }
    expect(finishedWriteIds).toEqual(issuedWriteIds);
  });

  test('restarts the client timeout, which does not run under the manual clock', () => {
    const world = settledWorld(runWith({ loss: 1000 }));
    write(world, 'x', '1', 1);
    switchToManual(world);
    advanceTo(world, world.now + 10 * DEFAULT_SETTINGS.clientTimeout);
    expect(world.clients.pendingOperations[0]!.outcome).toBe('pending');
    executeCommand(world, 'drop', { message: messagesInFlight(world).find(({ from }) => from === 0)!.id });
    const { now } = world;
    switchToAuto(world);
    advanceTo(world, now + DEFAULT_SETTINGS.clientTimeout - 1);
    expect(world.clients.pendingOperations.length).toBe(1);
    advanceTo(world, now + DEFAULT_SETTINGS.clientTimeout);
    expect(toArray(world.clients.finishedOperations).map(({ outcome }) => outcome)).toEqual(['unknown']);
  });

  test('fires a timer on resume if it was overdue when its server was paused', () => {
    const world = settledWorld();
    const server = followerOf(world);
    switchToManual(world);
    advanceTo(world, world.now + 1000 * MS);
    executeCommand(world, 'pause', { server });
    switchToAuto(world);
    executeCommand(world, 'resume', { server });
    expect(world.nodes[server - 1]!.electionTimer.deadline).toBe(world.now);
  });
});

test('rejects switching to the current clock mode', () => {
  const world = settledWorld();
  expect(commandRejectionText(switchToAuto(world).rejection!)).toBe('The clock is already automatic.');
  switchToManual(world);
  expect(commandRejectionText(switchToManual(world).rejection!)).toBe('The clock is already manual.');
});

test('the clock mode is copied to forks and changes the state hash', () => {
  const world = settledWorld(runWith({ latency: 0, jitter: 0 }));
  expect(messagesInFlight(world)).toEqual([]);
  const fork = forkWorld(world);
  fork.isClockManual = true;
  expect(stateHash(fork)).not.toBe(stateHash(world));
  switchToManual(world);
  expect(forkWorld(world).isClockManual).toBe(true);
});

/** Like the hashes in `determinism.test.ts`, this one may change only with `SIMULATOR_VERSION`. */
test('a run that switches clock modes has its recorded state hash', () => {
  // A `target` of 0 lets the client choose.
  const commands: RunCommand[] = [
    { at: 1000 * MS, eventsAtTime: 0, name: 'write', args: { op: 'set', key: 'x', value: '1', target: 0 } },
    { at: 1002 * MS, eventsAtTime: 0, name: 'setClock', args: { clock: 'manual' } },
    { at: 1003 * MS, eventsAtTime: 0, name: 'timeout', args: { server: 2 } },
    { at: 1400 * MS, eventsAtTime: 0, name: 'setClock', args: { clock: 'auto' } },
  ];
  const world = createWorld({ ...runWith({ diskLatency: 3 * MS }), commands });
  advanceTo(world, 3000 * MS);
  expect(leaderOf(world)).toBeGreaterThan(0);
  expect({ events: world.events, digest: stateHash(world) }).toMatchInlineSnapshot(`
    {
      "digest": 1819315954,
      "events": 405,
    }
  `);
});
