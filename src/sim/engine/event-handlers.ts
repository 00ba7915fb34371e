/**
 * Handlers for each kind of event, which fill in `world.currentEvent`. Both the event queue and the user's commands
 * call them.
 */
import type { TimerKind } from '#raft/core/types.ts';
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
import { timerRaceOf } from './timer-race.ts';

/** Delivers a message. It is lost if the server is down, and queued if the server is paused. */
export function deliverMessage(world: World, envelope: Envelope): void {
  const { from, to } = envelope;
  setEventMessage(world, envelope);
  if (to === CLIENT) return receiveResponse(world, envelope);
  const node = nodeOf(world, to);
  if (node.status === 'down') {
    loseMessage(world, envelope, 'down');
    if (from === CLIENT) connectionRefused(world, envelope);
    return;
  }
  // A manually delivered message can arrive at the same instant as the server's first start, before its boot event.
  if (!node.hasBooted) bootNode(world, node);
  setEventServer(world, node);
  if (node.status === 'paused') {
    node.inbox.push({ envelope, write: null });
    world.currentEvent.marks |= EventMark.queuedWhilePaused;
    return;
  }
  if (from === CLIENT) {
    const { body } = envelope;
    if (body.type !== 'ClientRequest') return;
    world.currentEvent.marks |= EventMark.client;
    stepServer(world, node, acceptRequest(node, body));
  } else {
    world.deliveryCount++;
    stepServer(world, node, { type: 'message', from, message: envelope.body as ServerMessage });
  }
}
type ServerMessage = Exclude<Envelope['body'], { type: 'ClientRequest' | 'ClientResponse' }>;

export function loseMessage(world: World, envelope: Envelope, reason: LossReason): void {
  setEventMessage(world, envelope);
  world.currentEvent.lossReason = reason;
  world.currentEvent.marks |= EventMark.messageLost;
}

/** Starts a server for the first time. */
export function bootNode(world: World, node: SimNode): void {
  setEventServer(world, node);
  node.hasBooted = true;
  stepServer(world, node, { type: 'start' });
}

/** Handles a timer that has expired or that the user has fired. */
export function fireTimer(world: World, node: SimNode, kind: TimerKind): void {
  const { currentEvent } = world;
  const timer = timerOf(node, kind);
  setEventServer(world, node);
  currentEvent.timer = kind;
  if (kind === 'election') currentEvent.timerRace = timerRaceOf(world, node);
  currentEvent.cause = timer.setEventId;
  currentEvent.waitStartedAt = timer.setAt;
  timer.deadline = Infinity;
  stepServer(world, node, { type: 'timeout', timer: kind });
}

/**
 * Finishes the disk's oldest write. The data is durable immediately, but a paused server is notified only when it
 * resumes.
 */
export function finishWrite(world: World, node: SimNode): void {
  setEventServer(world, node);
  const write = completeOldestWrite(world, node);
  setCauseToWrite(world, write);
  if (node.status === 'paused') {
    node.inbox.push({ envelope: null, write });
    world.currentEvent.marks |= EventMark.queuedWhilePaused;
  } else notifyWriteDone(world, node, write);
}

/** Notifies a resumed server of a write that finished while it was paused. */
export function notifyWriteAfterResume(world: World, node: SimNode): void {
  setEventServer(world, node);
  const { write } = node.writeNotifications.shift()!;
  setCauseToWrite(world, write);
  if (node.status === 'paused') {
    node.inbox.push({ envelope: null, write });
    world.currentEvent.marks |= EventMark.queuedWhilePaused;
  } else notifyWriteDone(world, node, write);
}

function notifyWriteDone(world: World, node: SimNode, write: DiskWrite): void {
  // Send the messages that were waiting for this write.
  releaseHeldMessages(world, node);
  stepServer(world, node, { type: 'written', write: write.write, lastIndex: write.lastIndex });
}

function setEventMessage(world: World, envelope: Envelope): void {
  world.currentEvent.envelope = envelope;
  world.currentEvent.cause = envelope.sendEventId;
  world.currentEvent.waitStartedAt = envelope.sentAt;
}

function setCauseToWrite(world: World, write: DiskWrite): void {
  world.currentEvent.cause = write.issueEventId;
  world.currentEvent.waitStartedAt = write.issuedAt;
  world.currentEvent.lastIndexOfFinishedWrite = write.lastIndex;
}
