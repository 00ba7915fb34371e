/**
 * The event loop. It advances the clock to the next event, calls the event's handler, and returns what happened as
 * data. The commands that the user issued, such as a crash, are replayed between the events.
 */
import { timeOutRequest, findPendingOperation, retryOperation, startWorkloadOperation } from './clients/client.ts';
import { clientOf } from './state/clients.ts';
import { executeNextCommand } from './command-handlers/execution.ts';
import { beginEvent } from './state/event-draft.ts';
import { finishEvent } from './engine/event-completion.ts';
import {
  deliverMessage,
  bootNode,
  finishWrite,
  fireTimer,
  loseMessage,
  notifyWriteAfterResume,
} from './engine/event-handlers.ts';
import { ScheduledKind, dequeue, type QueueEntry } from './state/event-queue.ts';
import { isTimerDue, requeueTimer, markTimerDequeued } from './engine/timers.ts';
import type { EventId, EventKind, Micros, RunCommand, SimEvent } from './state/types.ts';
import { nodeOf, type World } from './state/world.ts';

const TIMER_BY_SCHEDULED_KIND = {
  [ScheduledKind.electionTimer]: 'election',
  [ScheduledKind.heartbeatTimer]: 'heartbeat',
  [ScheduledKind.minElectionTimer]: 'minElection',
} as const;

/** Returns the time of the next event or command, or Infinity if there is none. */
export function nextEventTime(world: World): Micros {
  const dueTime = nextQueueEntry(world)?.time ?? Infinity;
  const command = nextCommand(world);
  return command === null ? dueTime : Math.min(dueTime, Math.max(world.now, command.at));
}

/** Processes the next event or command in (time, sequence) order and returns it. Returns null if there is none. */
export function processNextEvent(world: World): SimEvent | null {
  return processNextEventDueBy(world, Infinity) ? world.currentEvent : null;
}

/**
 * Processes the next event if it is due by `time`, and leaves it in `world.currentEvent`. Returns false if there is
 * none.
 */
export function processNextEventDueBy(world: World, time: Micros): boolean {
  const entry = nextQueueEntry(world);
  const command = nextCommand(world);
  if (command !== null && (entry === null || isCommandFirst(world, command, entry.time))) {
    if (Math.max(world.now, command.at) > time) return false;
    passTimeTo(world, command.at);
    executeNextCommand(world);
    return true;
  }
  if (entry === null || entry.time > time) return false;
  passTimeTo(world, entry.time);
  dequeue(world.queue);
  beginEvent(world);
  finishEvent(world, dispatchEvent(world, entry));
  return true;
}

/**
 * Handles a dequeued event and returns its kind. Depending on `kind`, `data` is the id of a server, a client, a request
 * or an event.
 */
function dispatchEvent(world: World, { kind, data, envelope }: QueueEntry): EventKind {
  switch (kind) {
    case ScheduledKind.message:
      if (envelope!.fate === 'lose') loseMessage(world, envelope!, 'loss');
      else deliverMessage(world, envelope!);
      return world.currentEvent.lossReason === null ? 'deliver' : 'lost';
    case ScheduledKind.lossOnCutLink:
      loseMessage(world, envelope!, 'cut');
      world.currentEvent.cause = data;
      return 'lost';
    case ScheduledKind.electionTimer:
    case ScheduledKind.heartbeatTimer:
    case ScheduledKind.minElectionTimer: {
      const timer = TIMER_BY_SCHEDULED_KIND[kind];
      markTimerDequeued(nodeOf(world, data), timer);
      fireTimer(world, nodeOf(world, data), timer);
      return 'timeout';
    }
    case ScheduledKind.diskWrite:
      finishWrite(world, nodeOf(world, data));
      return 'written';
    // A resumed server learns of a disk write that finished while it was paused.
    case ScheduledKind.writeNotification:
      notifyWriteAfterResume(world, nodeOf(world, data));
      return 'written';
    case ScheduledKind.boot:
      bootNode(world, nodeOf(world, data));
      return 'boot';
    case ScheduledKind.clientTimeout:
      timeOutRequest(world, findPendingOperation(world, data)!);
      return 'client';
    case ScheduledKind.clientRetry:
      retryOperation(world, findPendingOperation(world, data)!);
      return 'client';
    case ScheduledKind.workloadOperation:
      startWorkloadOperation(world, clientOf(world.clients, data));
      return 'client';
  }
}

/**
 * Processes up to `maxEvents` events that are due by `time`, and returns their number. If none remain, the clock
 * advances to `time`.
 */
export function advanceTo(world: World, time: Micros, maxEvents = Infinity): number {
  let processedCount = 0;
  while (processedCount < maxEvents && processNextEventDueBy(world, time)) processedCount++;
  if (processedCount < maxEvents || nextEventTime(world) > time) passTimeTo(world, time);
  return processedCount;
}

/** Whether the next event is the loss of a message whose link was cut by the event `id`. */
export function nextIsConsequenceOf({ queue: { first }, now }: World, id: EventId): boolean {
  return first?.kind === ScheduledKind.lossOnCutLink && first.data === id && first.time === now;
}

/** Advances the clock to `time`. Does nothing if that is in the past. */
export function passTimeTo(world: World, time: Micros): void {
  if (time <= world.now) return;
  world.now = time;
  world.eventsAtCurrentTime = 0;
}

function nextCommand({ run: { commands }, nextCommandIndex }: World): RunCommand | null {
  return nextCommandIndex === commands.length ? null : commands[nextCommandIndex]!;
}

/**
 * Whether the command precedes the event at `dueTime`. If their times are equal, the command waits until `eventsAtTime`
 * events have happened at that time.
 */
function isCommandFirst(
  { now, eventsAtCurrentTime }: World,
  { at, eventsAtTime }: RunCommand,
  dueTime: Micros,
): boolean {
  if (at > dueTime || now > dueTime) return false;
  return at < dueTime || eventsAtTime <= (now === at ? eventsAtCurrentTime : 0);
}

/** Returns the first entry that is a real event, after removing obsolete ones, such as postponed timers. */
function nextQueueEntry(world: World): QueueEntry | null {
  for (;;) {
    const entry = world.queue.first;
    if (entry === null || entry.kind === ScheduledKind.message || !dropIfObsolete(world, entry)) return entry;
  }
}

function dropIfObsolete(world: World, entry: QueueEntry): boolean {
  if (isStillDue(world, entry)) return false;
  dequeue(world.queue);
  const { kind, data, seq } = entry;
  if (
    kind === ScheduledKind.electionTimer ||
    kind === ScheduledKind.heartbeatTimer ||
    kind === ScheduledKind.minElectionTimer
  )
    requeueTimer(world, nodeOf(world, data), TIMER_BY_SCHEDULED_KIND[kind], seq);
  return true;
}

/** An entry is obsolete if its event was canceled or rescheduled. `seq` is the entry's unique number. */
function isStillDue(world: World, { kind, data, seq }: QueueEntry): boolean {
  switch (kind) {
    case ScheduledKind.electionTimer:
    case ScheduledKind.heartbeatTimer:
    case ScheduledKind.minElectionTimer:
      return isTimerDue(nodeOf(world, data), TIMER_BY_SCHEDULED_KIND[kind], seq);
    case ScheduledKind.diskWrite:
      return nodeOf(world, data).oldestWriteSeq === seq;
    case ScheduledKind.boot:
      return !nodeOf(world, data).hasBooted;
    case ScheduledKind.writeNotification:
      return nodeOf(world, data).writeNotifications[0]?.seq === seq;
    case ScheduledKind.clientTimeout:
    case ScheduledKind.clientRetry:
      return findPendingOperation(world, data) !== undefined;
    case ScheduledKind.workloadOperation:
      return clientOf(world.clients, data).nextWorkloadSeq === seq;
    case ScheduledKind.message:
    case ScheduledKind.lossOnCutLink:
      return true;
  }
}
