import { describe, expect, test } from 'vitest';
import {
  advanceTo,
  commandSentence,
  createWorld,
  executeCommand,
  forkWorld,
  messagesInFlight,
  type SimOperation,
  toArray,
  type World,
} from '../index.ts';
import { itemAt } from '../util/append-only-list.ts';
import { followerOf, leaderOf, runWith, settledWorld, write } from '../testing/fixtures.ts';
import { DEFAULT_SETTINGS } from '../settings/settings.ts';
import { MS } from '../util/time.ts';
import { MAX_ATTEMPTS } from './client.ts';
import { clientStatusOf } from './client-status.ts';

/** Returns the one client operation of a test, whether it has finished or is pending. */
const onlyOperation = (world: World): SimOperation =>
  itemAt(world.clients.finishedOperations, 0) ?? world.clients.pendingOperations[0]!;

describe('a client', () => {
  test('finds the leader by following a redirect', () => {
    const world = settledWorld();
    const follower = followerOf(world);
    write(world, 'x', '1', follower);
    expect(onlyOperation(world)).toMatchObject({
      contactedServer: follower,
      attempts: 1,
      outcome: 'pending',
      returnedAt: -1,
    });
    advanceTo(world, world.now + 200 * MS);
    expect(onlyOperation(world)).toMatchObject({
      contactedServer: leaderOf(world),
      attempts: 2,
      outcome: 'done',
      result: '1',
    });
    expect(onlyOperation(world).returnedAt).toBeGreaterThan(onlyOperation(world).invokedAt);
    // The client remembers the leader.
    write(world, 'x', '2');
    expect(world.clients.pendingOperations[0]!.contactedServer).toBe(leaderOf(world));
  });

  test('reports its status as it sends a request, is redirected and gets the result', () => {
    const world = settledWorld();
    const [follower, leader] = [followerOf(world), leaderOf(world)];
    const statuses: unknown[] = [];
    const recordStatus = () => {
      const status = clientStatusOf(onlyOperation(world));
      if (JSON.stringify(status) !== JSON.stringify(statuses.at(-1))) statuses.push(status);
    };
    write(world, 'x', '1', follower);
    for (recordStatus(); onlyOperation(world).outcome === 'pending'; recordStatus()) advanceTo(world, world.now + MS);
    expect(statuses).toEqual([
      { state: 'requestSent', target: follower, command: 'x=1' },
      { state: 'redirected', target: leader, command: 'x=1' },
      { state: 'done', target: leader, command: 'x=1' },
    ]);
  });

  test('waits and then tries another server if the reply names no leader', () => {
    const world = createWorld(runWith({ electionTimeoutMin: 9000 * MS, electionTimeoutMax: 9000 * MS }));
    write(world, 'x', '1', 1);
    const runUntilState = (state: string) => {
      while (clientStatusOf(onlyOperation(world)).state !== state) advanceTo(world, world.now + MS);
    };
    runUntilState('waitingToRetry');
    runUntilState('tryingAnotherServer');
    expect(onlyOperation(world)).toMatchObject({ outcome: 'pending', attempts: 2 });
  });

  test('sends to the last known leader, even if that server is paused and has been replaced', () => {
    const world = settledWorld();
    write(world, 'x', '1');
    advanceTo(world, world.now + 200 * MS);
    const formerLeader = leaderOf(world);
    executeCommand(world, 'pause', { server: formerLeader });
    advanceTo(world, world.now + 1000 * MS);
    expect(leaderOf(world)).not.toBe(formerLeader);
    const { command } = executeCommand(world, 'write', { op: 'set', key: 'x', value: '2' });
    expect(world.clients.pendingOperations[0]!.contactedServer).toBe(formerLeader);
    expect(commandSentence('write', command!.args)).toBe(
      'A client sends x=2 to the server that it believes is the leader.',
    );
  });

  test('tries another server if the first one is down', () => {
    const world = settledWorld();
    const follower = followerOf(world);
    executeCommand(world, 'crash', { server: follower });
    write(world, 'x', '1', follower);
    advanceTo(world, world.now + 500 * MS);
    expect(onlyOperation(world).outcome).toBe('done');
  });

  test('keeps trying until a new leader is elected', () => {
    const world = settledWorld();
    executeCommand(world, 'crash', { server: leaderOf(world) });
    write(world, 'x', '1');
    advanceTo(world, world.now + 2000 * MS);
    expect(onlyOperation(world).outcome).toBe('done');
    expect(onlyOperation(world).attempts).toBeGreaterThan(1);
  });

  test('gives up if there is no leader, and the write is not executed', () => {
    const world = createWorld(runWith({ electionTimeoutMin: 9000 * MS, electionTimeoutMax: 9000 * MS }));
    write(world, 'x', '1');
    advanceTo(world, 5000 * MS);
    expect(onlyOperation(world)).toMatchObject({ outcome: 'gaveUp', attempts: MAX_ATTEMPTS });
    expect(world.nodes.every(({ server }) => server.persistent.log.length === 0)).toBe(true);
  });

  test('reports an unknown outcome if the response to an executed write is lost', () => {
    const world = settledWorld();
    write(world, 'x', '1', leaderOf(world));
    while (!messagesInFlight(world).some(({ body }) => body.type === 'ClientResponse'))
      advanceTo(world, world.now + MS);
    const response = messagesInFlight(world).find(({ body }) => body.type === 'ClientResponse')!;
    executeCommand(world, 'drop', { message: response.id });
    advanceTo(world, world.now + DEFAULT_SETTINGS.clientTimeout);
    expect(onlyOperation(world)).toMatchObject({ outcome: 'unknown', result: '', attempts: 1 });
    expect(onlyOperation(world).returnedAt - onlyOperation(world).lastRequestAt).toBe(DEFAULT_SETTINGS.clientTimeout);
    expect(world.nodes[0]!.stateMachine.values).toEqual(['1']);
  });

  test('reports an unknown outcome if the leader is deposed before the write commits', () => {
    const world = settledWorld();
    const leader = leaderOf(world);
    executeCommand(world, 'partition', { sides: [[leader]] });
    write(world, 'x', '1', leader);
    advanceTo(world, world.now + 500 * MS);
    executeCommand(world, 'healAll', {});
    advanceTo(world, world.now + 300 * MS);
    expect(onlyOperation(world)).toMatchObject({ outcome: 'unknown', attempts: 1 });
    expect(world.nodes.every(({ stateMachine }) => stateMachine.keys.length === 0)).toBe(true);
  });

  test('stops sending to a leader that does not respond', () => {
    const world = settledWorld();
    write(world, 'x', '1');
    advanceTo(world, world.now + 500 * MS);
    const server = leaderOf(world);
    executeCommand(world, 'partition', { sides: [[server]] });
    write(world, 'x', '2');
    advanceTo(world, world.now + DEFAULT_SETTINGS.clientTimeout + 500 * MS);
    write(world, 'x', '3');
    advanceTo(world, world.now + 500 * MS);
    expect(toArray(world.clients.finishedOperations).map(({ outcome }) => outcome)).toEqual([
      'done',
      'unknown',
      'done',
    ]);
  });

  test('reports an unknown outcome instead of a failure if its request was duplicated', () => {
    const world = createWorld(runWith({ electionTimeoutMin: 9000 * MS, electionTimeoutMax: 9000 * MS }));
    write(world, 'x', '1');
    executeCommand(world, 'duplicate', { message: messagesInFlight(world)[0]!.id });
    advanceTo(world, 5000 * MS);
    expect(onlyOperation(world).outcome).toBe('unknown');
  });

  test('does not share state with a fork of the world', () => {
    const world = settledWorld();
    const fork = forkWorld(world);
    write(fork, 'x', '1');
    advanceTo(fork, fork.now + 500 * MS);
    expect([world.clients.pendingOperations.length, world.clients.finishedOperations.length]).toEqual([0, 0]);
  });
});
