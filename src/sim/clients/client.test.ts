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
import { clientStatusOf } from './knowledge.ts';

const only = (world: World): SimOperation => itemAt(world.clients.closed, 0) ?? world.clients.open[0]!;

describe('a client', () => {
  test('finds the leader by redirect', () => {
    const world = settledWorld();
    const follower = followerOf(world);
    write(world, 'x', '1', follower);
    expect(only(world)).toMatchObject({ asked: follower, attempts: 1, outcome: 'pending', returnedAt: -1 });
    advanceTo(world, world.now + 200 * MS);
    expect(only(world)).toMatchObject({ asked: leaderOf(world), attempts: 2, outcome: 'done', result: '1' });
    expect(only(world).returnedAt).toBeGreaterThan(only(world).invokedAt);
    // It remembers who that was.
    write(world, 'x', '2');
    expect(world.clients.open[0]!.asked).toBe(leaderOf(world));
  });

  test('knows whom it has asked, who sent it on, and what it has heard', () => {
    const world = settledWorld();
    const [follower, leader] = [followerOf(world), leaderOf(world)];
    const known: unknown[] = [];
    const look = () => {
      const now = clientStatusOf(only(world));
      if (JSON.stringify(now) !== JSON.stringify(known.at(-1))) known.push(now);
    };
    write(world, 'x', '1', follower);
    for (look(); only(world).outcome === 'pending'; look()) advanceTo(world, world.now + MS);
    expect(known).toEqual([
      { state: 'asks', target: follower, command: 'x=1' },
      { state: 'sentOn', target: leader, command: 'x=1' },
      { state: 'done', target: leader, command: 'x=1' },
    ]);
  });

  test('looks for another server, and tries it, where nobody names a leader', () => {
    const world = createWorld(runWith({ electionTimeoutMin: 9000 * MS, electionTimeoutMax: 9000 * MS }));
    write(world, 'x', '1', 1);
    const until = (state: string) => {
      while (clientStatusOf(only(world)).state !== state) advanceTo(world, world.now + MS);
    };
    until('looks');
    until('tries');
    expect(only(world)).toMatchObject({ outcome: 'pending', attempts: 2 });
  });

  test('asks whoever it thinks leads, also where that server stands still and another has replaced it', () => {
    const world = settledWorld();
    write(world, 'x', '1');
    advanceTo(world, world.now + 200 * MS);
    const former = leaderOf(world);
    executeCommand(world, 'pause', { server: former });
    advanceTo(world, world.now + 1000 * MS);
    expect(leaderOf(world)).not.toBe(former);
    const { command } = executeCommand(world, 'write', { op: 'set', key: 'x', value: '2' });
    expect(world.clients.open[0]!.asked).toBe(former);
    expect(commandSentence('write', command!.args)).toBe(
      'A client sends x=2 to the server that it believes is the leader.',
    );
  });

  test('tries another server when the one it asked is down', () => {
    const world = settledWorld();
    const follower = followerOf(world);
    executeCommand(world, 'crash', { server: follower });
    write(world, 'x', '1', follower);
    advanceTo(world, world.now + 500 * MS);
    expect(only(world).outcome).toBe('done');
  });

  test('waits out an election', () => {
    const world = settledWorld();
    executeCommand(world, 'crash', { server: leaderOf(world) });
    write(world, 'x', '1');
    advanceTo(world, world.now + 2000 * MS);
    expect(only(world).outcome).toBe('done');
    expect(only(world).attempts).toBeGreaterThan(1);
  });

  test('gives up when nobody leads, and then nothing was executed', () => {
    const world = createWorld(runWith({ electionTimeoutMin: 9000 * MS, electionTimeoutMax: 9000 * MS }));
    write(world, 'x', '1');
    advanceTo(world, 5000 * MS);
    expect(only(world)).toMatchObject({ outcome: 'gaveUp', attempts: MAX_ATTEMPTS });
    expect(world.nodes.every(({ server }) => server.persistent.log.length === 0)).toBe(true);
  });

  test('does not know what became of a command whose answer was lost, although it was executed', () => {
    const world = settledWorld();
    write(world, 'x', '1', leaderOf(world));
    while (!messagesInFlight(world).some(({ body }) => body.type === 'ClientAnswer')) advanceTo(world, world.now + MS);
    const answer = messagesInFlight(world).find(({ body }) => body.type === 'ClientAnswer')!;
    executeCommand(world, 'drop', { message: answer.id });
    advanceTo(world, world.now + DEFAULT_SETTINGS.clientTimeout);
    expect(only(world)).toMatchObject({ outcome: 'unknown', result: '', attempts: 1 });
    expect(only(world).returnedAt - only(world).askedAt).toBe(DEFAULT_SETTINGS.clientTimeout);
    expect(world.nodes[0]!.machine.values).toEqual(['1']);
  });

  test('is told by a deposed leader that nobody knows', () => {
    const world = settledWorld();
    const leader = leaderOf(world);
    executeCommand(world, 'partition', { sides: [[leader]] });
    write(world, 'x', '1', leader);
    advanceTo(world, world.now + 500 * MS);
    executeCommand(world, 'healAll', {});
    advanceTo(world, world.now + 300 * MS);
    expect(only(world)).toMatchObject({ outcome: 'unknown', attempts: 1 });
    expect(world.nodes.every(({ machine }) => machine.keys.length === 0)).toBe(true);
  });

  test('does not go on asking a leader that does not answer', () => {
    const world = settledWorld();
    write(world, 'x', '1');
    advanceTo(world, world.now + 500 * MS);
    const server = leaderOf(world);
    executeCommand(world, 'partition', { sides: [[server]] });
    write(world, 'x', '2');
    advanceTo(world, world.now + DEFAULT_SETTINGS.clientTimeout + 500 * MS);
    write(world, 'x', '3');
    advanceTo(world, world.now + 500 * MS);
    expect(toArray(world.clients.closed).map(({ outcome }) => outcome)).toEqual(['done', 'unknown', 'done']);
  });

  test('answers for a copy of its request that the user made: certainty is gone', () => {
    const world = createWorld(runWith({ electionTimeoutMin: 9000 * MS, electionTimeoutMax: 9000 * MS }));
    write(world, 'x', '1');
    executeCommand(world, 'duplicate', { message: messagesInFlight(world)[0]!.id });
    advanceTo(world, 5000 * MS);
    expect(only(world).outcome).toBe('unknown');
  });

  test('belongs to its own world', () => {
    const world = settledWorld();
    const fork = forkWorld(world);
    write(fork, 'x', '1');
    advanceTo(fork, fork.now + 500 * MS);
    expect([world.clients.open.length, world.clients.closed.length]).toEqual([0, 0]);
  });
});
