/**
 * The simulated disk. Writes complete in order, each `diskLatency` after it was issued. They overlap, as with group
 * commit, so a slow disk adds delay but builds no backlog. A message that depends on a write is held until the write is
 * durable (PS-1, PS-3, RV-4). A crash loses the pending writes and the held messages.
 */
import type { Message } from '../../raft/core/messages.ts';
import type { Effect, ServerId, WriteId } from '../../raft/core/types.ts';
import { recordAcknowledgment } from '../checks/monitor.ts';
import { transmit } from '../network/network.ts';
import type { DiskWrite, SimNode } from '../state/node.ts';
import { DueKind, enqueue } from '../state/event-queue.ts';
import { drawRandom, RandomPurpose, scaleRandom, streamOf } from '../util/random.ts';
import { CLIENT, type Micros } from '../state/types.ts';
import type { World } from '../state/world.ts';

type PersistEffect = Extract<Effect, { type: 'persist' }>;

/**
 * Starts a write. Returns the write if it is durable immediately (the disk is idle and has no latency), otherwise null.
 */
export function issueWrite(
  world: World,
  node: SimNode,
  { write, persistent, lastIndex }: PersistEffect,
): DiskWrite | null {
  const { diskLatency } = world.dials;
  const isIdle = node.writes.length === 0;
  const previousDueAt = isIdle ? 0 : node.writes[node.writes.length - 1]!.dueAt;
  const dueAt = Math.max(previousDueAt, world.now + diskLatency + writeJitter(world, node, write));
  const diskWrite = { write, persistent, lastIndex, dueAt, issuedAt: world.now, issuedBy: world.events };
  if (isIdle && diskLatency === 0) {
    makeDurable(world, node, diskWrite);
    return diskWrite;
  }
  node.writes.push(diskWrite);
  if (isIdle) scheduleOldest(world, node);
  return null;
}

function writeJitter({ run, dials: settings }: World, { id }: SimNode, write: WriteId): Micros {
  if (settings.diskLatency === 0) return 0;
  const { writeJitter = 0 } = run.options;
  if (writeJitter === 0) return 0;
  return scaleRandom(drawRandom(run.seed, streamOf(RandomPurpose.write, id, 0), write), writeJitter);
}

/** Makes the oldest pending write durable and returns it. */
export function completeOldestWrite(world: World, node: SimNode): DiskWrite {
  const write = node.writes.shift()!;
  // `writeSeq` identifies the queue entry that completes the oldest write; -1 means that there is none.
  node.writeSeq = -1;
  makeDurable(world, node, write);
  if (node.writes.length > 0) scheduleOldest(world, node);
  return write;
}

/** Sends the held messages whose writes are now durable. */
export function releaseHeldMessages(world: World, node: SimNode): void {
  if (node.held.length === 0) return;
  // `after` is the id of the write that a message is waiting for.
  const readyMessages = node.held.filter((heldMessage) => heldMessage.after <= node.durableWrite);
  if (readyMessages.length === 0) return;
  node.held = node.held.filter((heldMessage) => heldMessage.after > node.durableWrite);
  for (const { to, message, answer } of readyMessages) {
    if (message !== null) sendMessage(world, node, to, message);
    else if (answer !== null) transmit(world, node.id, CLIENT, answer);
  }
}

export function sendMessage(world: World, node: SimNode, to: ServerId, message: Message): void {
  transmit(world, node.id, to, message);
  if (world.ghost !== null && message.type === 'AppendEntriesResponse' && message.success) {
    recordAcknowledgment(world.ghost, node, to, message);
  }
}

/** Reschedules the pending writes after a switch to the automatic clock. Overdue writes become due now. */
export function resumeWrites(world: World, node: SimNode): void {
  node.writes = node.writes.map((write) => ({ ...write, dueAt: Math.max(world.now, write.dueAt) }));
  scheduleOldest(world, node);
}

function makeDurable(world: World, node: SimNode, write: DiskWrite): void {
  node.durable = write.persistent;
  node.durableWrite = write.write;
}

function scheduleOldest(world: World, node: SimNode): void {
  node.writeSeq = world.seq++;
  if (!world.manual) enqueue(world.queue, node.writes[0]!.dueAt, node.writeSeq, DueKind.write, node.id, null);
}
