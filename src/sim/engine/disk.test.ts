import { expect, test } from 'vitest';
import { advanceTo, executeCommand } from '../index.ts';
import { leaderOf, runWith, settledWorld } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';

test('writes complete in order, even if the disk latency drops while they are pending', () => {
  // A single server with the default settings, which has elected itself. `durable` is its state on disk.
  const world = settledWorld(runWith({}, 1));
  const node = world.nodes[0]!;
  for (const value of [80 * MS, 30 * MS, 0]) {
    executeCommand(world, 'changeSetting', { setting: 'diskLatency', value });
    executeCommand(world, 'write', { op: 'increment', key: 'x', value: '', target: 1 });
    advanceTo(world, world.now + 20 * MS);
  }
  const [firstWrite, secondWrite, thirdWrite] = node.pendingWrites;
  expect(firstWrite!.dueAt - firstWrite!.issuedAt).toBe(80 * MS);
  expect([secondWrite!.dueAt, thirdWrite!.dueAt]).toEqual([firstWrite!.dueAt, firstWrite!.dueAt]);
  const { length: lengthBefore } = node.durable.log;
  advanceTo(world, firstWrite!.dueAt);
  expect([node.pendingWrites.length, node.durable.log.length]).toEqual([0, lengthBefore + 3]);
});

test('a leader is elected soon after a disk that was too slow for elections becomes fast again', () => {
  const world = settledWorld();
  executeCommand(world, 'changeSetting', { setting: 'diskLatency', value: 1000 * MS });
  executeCommand(world, 'crash', { server: leaderOf(world) });
  advanceTo(world, 60_000 * MS);
  expect(leaderOf(world)).toBe(0);
  executeCommand(world, 'changeSetting', { setting: 'diskLatency', value: 0 });
  advanceTo(world, 65_000 * MS);
  expect(leaderOf(world)).toBeGreaterThan(0);
});
