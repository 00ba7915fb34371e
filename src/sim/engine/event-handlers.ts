/** What can happen in an event, each filling in the draft: used by the queue and by the user's commands alike. */
import type { TimerKind } from '../../raft/core/types.ts';
import { connectionRefused, receiveResponse } from '../clients/client.ts';
import { acceptRequest } from '../clients/connections.ts';
import { completeOldestWrite, releaseHeldMessages } from './disk.ts';
import { setEventServer } from '../state/event-draft.ts';
import type { Envelope } from '../state/envelope.ts';
import { stepServer } from './raft-driver.ts';
import type { DiskWrite, SimNode } from '../state/node.ts';
import { timerOf } from './timers.ts';
import { CLIENT, type LossReason, EventMark } from '../state/types.ts';
import { nodeOf, type World } from '../state/world.ts';

/** A message reaches its end. A server that is down loses it, one that is paused leaves it waiting. */
export function deliverMessage(world: World, envelope: Envelope): void {
  const { from, to } = envelope;
  carries(world, envelope);
  if (to === CLIENT) return receiveResponse(world, envelope);
  const node = nodeOf(world, to);
  if (node.status === 'down') {
    loseMessage(world, envelope, 'down');
    if (from === CLIENT) connectionRefused(world, envelope);
    return;
  }
  // By hand a message can be there in the very instant in which its server is started.
  if (!node.booted) bootNode(world, node);
  setEventServer(world, node);
  if (node.status === 'paused') {
    node.inbox.push({ envelope, write: null });
    world.draft.marks |= EventMark.waits;
    return;
  }
  if (from === CLIENT) {
    const { body } = envelope;
    if (body.type !== 'ClientRequest') return;
    world.draft.marks |= EventMark.client;
    stepServer(world, node, acceptRequest(node, body));
  } else {
    world.deliveries++;
    stepServer(world, node, { type: 'message', from, message: envelope.body as ServerMessage });
  }
}
type ServerMessage = Exclude<Envelope['body'], { type: 'ClientRequest' | 'ClientAnswer' }>;

export function loseMessage(world: World, envelope: Envelope, why: LossReason): void {
  carries(world, envelope);
  world.draft.lost = why;
  world.draft.marks |= EventMark.lost;
}

/** A server's first start. */
export function bootNode(world: World, node: SimNode): void {
  setEventServer(world, node);
  node.booted = true;
  stepServer(world, node, { type: 'start' });
}

/** A timer runs out, or is made to. */
export function fireTimer(world: World, node: SimNode, kind: TimerKind): void {
  const { draft } = world;
  const timer = timerOf(node, kind);
  setEventServer(world, node);
  draft.timer = kind;
  draft.cause = timer.setBy;
  draft.since = timer.setAt;
  timer.deadline = Infinity;
  stepServer(world, node, { type: 'timeout', timer: kind });
}

/** The disk finishes its oldest write: what it holds is safe at once, even if a paused server hears of it later. */
export function finishWrite(world: World, node: SimNode): void {
  setEventServer(world, node);
  const write = completeOldestWrite(world, node);
  setCauseToWrite(world, write);
  if (node.status === 'paused') {
    node.inbox.push({ envelope: null, write });
    world.draft.marks |= EventMark.waits;
  } else notifyWriteDone(world, node, write);
}

/** A finished write that waited for a resume. */
export function reportWrite(world: World, node: SimNode): void {
  setEventServer(world, node);
  const { write } = node.reports.shift()!;
  setCauseToWrite(world, write);
  if (node.status === 'paused') {
    node.inbox.push({ envelope: null, write });
    world.draft.marks |= EventMark.waits;
  } else notifyWriteDone(world, node, write);
}

function notifyWriteDone(world: World, node: SimNode, write: DiskWrite): void {
  releaseHeldMessages(world, node);
  stepServer(world, node, { type: 'written', write: write.write, lastIndex: write.lastIndex });
}

function carries(world: World, envelope: Envelope): void {
  world.draft.envelope = envelope;
  world.draft.cause = envelope.sentBy;
  world.draft.since = envelope.sentAt;
}

function setCauseToWrite(world: World, write: DiskWrite): void {
  world.draft.cause = write.issuedBy;
  world.draft.since = write.issuedAt;
  world.draft.written = write.lastIndex;
}
