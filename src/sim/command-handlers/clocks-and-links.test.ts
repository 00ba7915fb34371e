import { expect, test } from 'vitest';
import { advanceTo, executeCommand, isFault, nodeOf, type SimEvent, takeEvent, toArray, type World } from '../index.ts';
import { followerOf, leaderOf, runWith, settledWorld } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';

function during(world: World, millis: number): SimEvent[] {
  const [events, end] = [[] as SimEvent[], world.now + millis * MS];
  while (world.now < end) events.push(takeEvent(world)!);
  return events;
}

test('a flaky link loses its share, and a slow one delays, in one direction and until it is healed', () => {
  const world = settledWorld(runWith({ heartbeatInterval: 5 * MS, jitter: 0 }, 2));
  const [from, to] = [followerOf(world), leaderOf(world)];
  const fates = (sender: number) => {
    during(world, 100);
    const ends = during(world, 5000).filter(({ envelope }) => envelope?.from === sender);
    const tenthsLost = Math.round((10 * ends.filter(({ lost }) => lost !== null).length) / ends.length);
    return [tenthsLost, ...new Set(ends.map(({ at, since }) => (at - since) / MS))];
  };
  executeCommand(world, 'flakyLink', { from, to, loss: 30 });
  executeCommand(world, 'slowLink', { from, to, by: 40 * MS });
  expect([fates(from), fates(to)]).toEqual([
    [3, 45],
    [0, 5],
  ]);
  executeCommand(world, 'healLink', { a: from, b: to });
  expect([fates(from), world.poorLinks]).toEqual([[0, 5], []]);
});

test('a clock at half speed doubles the timers, the running ones too', () => {
  const world = settledWorld(runWith({}, 1));
  const { heartbeat } = nodeOf(world, 1);
  const left = heartbeat.deadline - world.now;
  executeCommand(world, 'drift', { server: 1, rate: 50 });
  expect(heartbeat.deadline - world.now).toBe(2 * left);
  takeEvent(world);
  expect(heartbeat.deadline - world.now).toBe(2 * world.dials.heartbeatInterval);
});

test('after a stall timers are overdue; after a pause they are not', () => {
  const isOverdue = (fault: 'pause' | 'stall') => {
    const world = settledWorld();
    const server = followerOf(world);
    executeCommand(world, fault, { server });
    advanceTo(world, world.now + 1000 * MS);
    executeCommand(world, 'resume', { server });
    return nodeOf(world, server).election.deadline === world.now;
  };
  expect([isOverdue('stall'), isOverdue('pause')]).toEqual([true, false]);
});

test('a cut stops what one client has on its way, and nothing of another', () => {
  const world = settledWorld();
  const target = leaderOf(world);
  for (const client of [1, 2]) executeCommand(world, 'write', { target, client });
  executeCommand(world, 'cutClient', { client: 2, servers: [target] });
  during(world, 1100);
  executeCommand(world, 'healAll', {});
  executeCommand(world, 'write', { target, client: 2 });
  during(world, 100);
  expect(toArray(world.clients.closed).map(({ outcome }) => outcome)).toEqual(['done', 'unknown', 'done']);
});

test('to cut a client off from nobody is no fault', () => {
  expect([[1], []].map((servers) => isFault('cutClient', { servers }))).toEqual([true, false]);
});
