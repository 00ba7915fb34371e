import { expect, test } from 'vitest';
import {
  advanceTo,
  executeCommand,
  isFault,
  nodeOf,
  type SimEvent,
  processNextEvent,
  toArray,
  type World,
} from '../index.ts';
import { isCut } from '../state/world.ts';
import { followerOf, leaderOf, runWith, settledWorld } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';

function eventsDuring(world: World, millis: number): SimEvent[] {
  const [events, endTime] = [[] as SimEvent[], world.now + millis * MS];
  while (world.now < endTime) events.push(processNextEvent(world)!);
  return events;
}

test('a flaky or slow link drops or delays messages in one direction until it is healed', () => {
  const world = settledWorld(runWith({ heartbeatInterval: 5 * MS, jitter: 0 }, 2));
  const [from, to] = [followerOf(world), leaderOf(world)];
  /** Returns the share of the sender's messages that are lost, in tenths, followed by each distinct delay in ms. */
  const measureLink = (sender: number) => {
    eventsDuring(world, 100);
    const arrivals = eventsDuring(world, 5000).filter(({ envelope }) => envelope?.from === sender);
    const tenthsLost = Math.round(
      (10 * arrivals.filter(({ lossReason }) => lossReason !== null).length) / arrivals.length,
    );
    return [tenthsLost, ...new Set(arrivals.map(({ at, waitStartedAt: sentAt }) => (at - sentAt) / MS))];
  };
  executeCommand(world, 'flakyLink', { from, to, loss: 30 });
  executeCommand(world, 'slowLink', { from, to, by: 40 * MS });
  expect([measureLink(from), measureLink(to)]).toEqual([
    [3, 45],
    [0, 5],
  ]);
  executeCommand(world, 'healLink', { a: from, b: to });
  expect([measureLink(from), world.degradedLinks]).toEqual([[0, 5], []]);
});

test.each([
  [1, 2],
  [2, 1],
])('healing the link between S1 and S2 ends a one-way partition from S%i to S%i', (from, to) => {
  const world = settledWorld(runWith({}, 2));
  executeCommand(world, 'cutOneWay', { from, to });
  executeCommand(world, 'healLink', { a: 1, b: 2 });
  expect(isCut(world, from, to)).toBe(false);
});

test('a clock at half speed doubles the duration of timers, including running ones', () => {
  const world = settledWorld(runWith({}, 1));
  const { heartbeatTimer } = nodeOf(world, 1);
  const remainingTime = heartbeatTimer.deadline - world.now;
  executeCommand(world, 'drift', { server: 1, rate: 50 });
  expect(heartbeatTimer.deadline - world.now).toBe(2 * remainingTime);
  processNextEvent(world);
  expect(heartbeatTimer.deadline - world.now).toBe(2 * world.settings.heartbeatInterval);
});

// Both faults stop a server, but its clock keeps running during a stall.
test('timers are overdue after a stall, but not after a pause', () => {
  const isOverdue = (fault: 'pause' | 'stall') => {
    const world = settledWorld();
    const server = followerOf(world);
    executeCommand(world, fault, { server });
    advanceTo(world, world.now + 1000 * MS);
    executeCommand(world, 'resume', { server });
    return nodeOf(world, server).electionTimer.deadline === world.now;
  };
  expect([isOverdue('stall'), isOverdue('pause')]).toEqual([true, false]);
});

test('disconnecting a client drops its messages in flight, but not those of other clients', () => {
  const world = settledWorld();
  const target = leaderOf(world);
  for (const client of [1, 2]) executeCommand(world, 'write', { target, client });
  executeCommand(world, 'cutClient', { client: 2, servers: [target] });
  eventsDuring(world, 1100);
  executeCommand(world, 'healAll', {});
  executeCommand(world, 'write', { target, client: 2 });
  eventsDuring(world, 100);
  expect(toArray(world.clients.finishedOperations).map(({ outcome }) => outcome)).toEqual(['done', 'unknown', 'done']);
});

test('disconnecting a client from an empty list of servers is not a fault', () => {
  expect([[1], []].map((servers) => isFault('cutClient', { servers }))).toEqual([true, false]);
});
