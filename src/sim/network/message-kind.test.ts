import { expect, test } from 'vitest';
import {
  advanceTo,
  createWorld,
  defaultRun,
  executeCommand,
  messageKind,
  messagesInFlight,
  type World,
} from '../index.ts';
import { MS } from '../util/time.ts';

/**
 * Returns a world with a manual clock in which S1 has just been elected. Its AppendEntries to S2 and S3 are in flight.
 */
function worldWithLeader(logs: readonly number[][], diskLatency = 0): World {
  const run = defaultRun(1, 3);
  const options = { ...run.options, noop: false, settings: { ...run.options.settings, diskLatency } };
  const initial = logs.map((log, i) => ({ id: i + 1, currentTerm: 1, votedFor: 0, log }));
  const world = createWorld({ ...run, clock: 'manual', options, initial });
  advanceTo(world, MS);
  executeCommand(world, 'timeout', { server: 1 });
  deliver(world, 1, 2);
  deliver(world, 2, 1);
  return world;
}

/** Completes the sender's disk writes, then delivers the newest message from `from` to `to`. */
function deliver(world: World, from: number, to: number): void {
  while (world.nodes[from - 1]!.pendingWrites.length > 0) executeCommand(world, 'completeWrite', { server: from });
  executeCommand(world, 'deliver', { message: newestMessage(world, from, to).id });
}

const newestMessage = (world: World, from: number, to: number) =>
  messagesInFlight(world).findLast((message) => message.from === from && message.to === to)!;

test('classifies an AppendEntries that fails the consistency check (AE-2) as a mismatch', () => {
  const world = worldWithLeader([[1, 1], [1], [1, 1]]);
  deliver(world, 1, 2);
  expect(messageKind(newestMessage(world, 2, 1))).toBe('appendEntriesRejected');
});

test.each([0, 5 * MS])(
  'classifies a rejection for a stale term (AE-1) as oldTerm, with a disk latency of %i µs',
  (latency) => {
    const world = worldWithLeader([[1, 1], [1], [1]], latency);
    executeCommand(world, 'timeout', { server: 3 });
    executeCommand(world, 'timeout', { server: 3 });
    deliver(world, 1, 3);
    while (world.nodes[2]!.pendingWrites.length > 0) executeCommand(world, 'completeWrite', { server: 3 });
    expect(messageKind(newestMessage(world, 3, 1))).toBe('oldTerm');
  },
);

test('classifies InstallSnapshot replies as a stale term, a received chunk or an installed snapshot', () => {
  const envelope = newestMessage(worldWithLeader([[1], [1], [1]]), 1, 2);
  const reply = { type: 'InstallSnapshotResponse', term: 3, lastIncludedIndex: 1, offset: 0 } as const;
  const kindOf = (replyFields: { received: number; installed: boolean; oldTerm: boolean }) =>
    messageKind({ ...envelope, body: { ...reply, ...replyFields } });
  expect(kindOf({ received: 0, installed: false, oldTerm: true })).toBe('oldTerm');
  expect(kindOf({ received: 4, installed: false, oldTerm: false })).toBe('snapshotChunkReply');
  expect(kindOf({ received: 8, installed: true, oldTerm: false })).toBe('appendEntriesSuccess');
});
