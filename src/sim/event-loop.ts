/**
 * The event loop. It advances the clock to the next event, calls the event's handler, and returns what happened as
 * data.
 */
import { timeOutRequest, findOpenOperation, retryOperation, startWorkloadOperation } from './clients/client.ts';
import { clientOf } from './state/clients.ts';
import { executeNextCommand } from './command-handlers/execution.ts';
import { beginEvent } from './state/event-draft.ts';
import type { Envelope } from './state/envelope.ts';
import { finishEvent } from './engine/event-completion.ts';
import { deliverMessage, bootNode, finishWrite, fireTimer, loseMessage, reportWrite } from './engine/event-handlers.ts';
import { ScheduledKind, dequeue, firstSlot } from './state/event-queue.ts';
import { isTimerDue, requeueTimer, markTimerDequeued } from './engine/timers.ts';
import type { EventId, EventKind, Micros, SimEvent } from './state/types.ts';
import { nodeOf, type World } from './state/world.ts';

const TIMER_BY_DUE_KIND = {
  [ScheduledKind.electionTimer]: 'election',
  [ScheduledKind.heartbeatTimer]: 'heartbeat',
  // The 'silence' timer measures the minimum election timeout since a server last heard from a leader.
  [ScheduledKind.minElectionTimer]: 'silence',
} as const;

/** Returns the time of the next event or command, or Infinity if there is none. */
export function nextEventTime(world: World): Micros {
  dropStaleEntries(world);
  return Math.min(nextDueTime(world), commandTime(world));
}

/** Processes the next event or command in (time, sequence) order and returns it. Returns null if there is none. */
export function processNextEvent(world: World): SimEvent | null {
  return processNextEventDueBy(world, Infinity) ? world.currentEvent : null;
}

/** Processes the next event if it is due by `time`, and leaves it in `world.currentEvent`. Returns false if there is none. */
export function processNextEventDueBy(world: World, time: Micros): boolean {
  dropStaleEntries(world);
  const { queue } = world;
  const dueTime = nextDueTime(world);
  if (commandTime(world) <= dueTime && commandIsNext(world, dueTime)) {
    if (commandTime(world) > time) return false;
    passTimeTo(world, commandTime(world));
    executeNextCommand(world);
    return true;
  }
  if (dueTime > time || queue.size === 0) return false;
  const slot = firstSlot(queue);
  const kind = queue.kind[slot]! as ScheduledKind;
  // Depending on `kind`, this is the id of a server, client, request or event.
  const data = queue.data[slot]!;
  const envelope = queue.envelope[slot]!;
  passTimeTo(world, dueTime);
  dequeue(queue);
  beginEvent(world);
  finishEvent(world, dispatchEvent(world, kind, data, envelope));
  return true;
}

/** Handles a dequeued event and returns its kind. `envelope` is set only for events that involve a message. */
function dispatchEvent(world: World, kind: ScheduledKind, data: number, envelope: Envelope): EventKind {
  switch (kind) {
    case ScheduledKind.message:
      if (envelope.fate === 'lose') loseMessage(world, envelope, 'loss');
      else deliverMessage(world, envelope);
      return world.currentEvent.lossReason === null ? 'deliver' : 'lost';
    case ScheduledKind.lossOnCutLink:
      loseMessage(world, envelope, 'cut');
      world.currentEvent.cause = data;
      return 'lost';
    case ScheduledKind.electionTimer:
    case ScheduledKind.heartbeatTimer:
    case ScheduledKind.minElectionTimer: {
      const timer = TIMER_BY_DUE_KIND[kind];
      markTimerDequeued(nodeOf(world, data), timer);
      fireTimer(world, nodeOf(world, data), timer);
      return 'timeout';
    }
    case ScheduledKind.diskWrite:
      finishWrite(world, nodeOf(world, data));
      return 'written';
    // A resumed server learns of a disk write that finished while it was paused.
    case ScheduledKind.writeNotification:
      reportWrite(world, nodeOf(world, data));
      return 'written';
    case ScheduledKind.boot:
      bootNode(world, nodeOf(world, data));
      return 'boot';
    case ScheduledKind.clientTimeout:
      timeOutRequest(world, findOpenOperation(world, data)!);
      return 'client';
    case ScheduledKind.clientRetry:
      retryOperation(world, findOpenOperation(world, data)!);
      return 'client';
    case ScheduledKind.workloadOperation:
      startWorkloadOperation(world, clientOf(world.clients, data));
      return 'client';
  }
}

/**
 * Processes up to `budget` events that are due by `time`, and returns their number. If none remain, the clock advances
 * to `time`.
 */
export function advanceTo(world: World, time: Micros, budget = Infinity): number {
  let processedCount = 0;
  while (processedCount < budget && processNextEventDueBy(world, time)) processedCount++;
  if (processedCount < budget || nextEventTime(world) > time) passTimeTo(world, time);
  return processedCount;
}

/** Whether the next event is the loss of a message whose link was cut by the event `id`. */
export function nextIsConsequenceOf({ queue, now }: World, id: EventId): boolean {
  if (queue.size === 0) return false;
  const slot = firstSlot(queue);
  return queue.kind[slot] === ScheduledKind.lossOnCutLink && queue.data[slot] === id && queue.time[slot] === now;
}

/** Advances the clock to `time`. Does nothing if that is in the past. */
export function passTimeTo(world: World, time: Micros): void {
  if (time <= world.now) return;
  world.now = time;
  world.eventsAtNow = 0;
}

function nextDueTime({ queue }: World): Micros {
  return queue.size === 0 ? Infinity : queue.time[firstSlot(queue)]!;
}

/** Returns the time of the run's next command, or Infinity if there is none. */
function commandTime({ run, nextCommandIndex, now }: World): Micros {
  return nextCommandIndex === run.commands.length ? Infinity : Math.max(now, run.commands[nextCommandIndex]!.at);
}

/**
 * Whether the next command precedes the event at `dueTime`. If their times are equal, the command waits for `after`
 * events at that time.
 */
function commandIsNext({ run, nextCommandIndex, now, eventsAtNow }: World, dueTime: Micros): boolean {
  if (nextCommandIndex === run.commands.length) return false;
  const { at, after } = run.commands[nextCommandIndex]!;
  return at < dueTime || after <= (now === at ? eventsAtNow : 0);
}

/**
 * Removes obsolete entries, such as postponed timers, from the front of the queue until the first entry is a real
 * event.
 */
function dropStaleEntries(world: World): void {
  const { queue } = world;
  while (queue.size > 0) {
    const slot = firstSlot(queue);
    const kind = queue.kind[slot]! as ScheduledKind;
    if (kind === ScheduledKind.message) return;
    const data = queue.data[slot]!;
    const seq = queue.seq[slot]!;
    switch (kind) {
      case ScheduledKind.electionTimer:
      case ScheduledKind.heartbeatTimer:
      case ScheduledKind.minElectionTimer: {
        const timer = TIMER_BY_DUE_KIND[kind];
        if (isTimerDue(nodeOf(world, data), timer, seq)) return;
        dequeue(queue);
        requeueTimer(world, nodeOf(world, data), timer, seq);
        continue;
      }
      case ScheduledKind.diskWrite:
        if (nodeOf(world, data).oldestWriteSeq === seq) return;
        break;
      case ScheduledKind.boot:
        if (!nodeOf(world, data).hasBooted) return;
        break;
      case ScheduledKind.writeNotification:
        if (nodeOf(world, data).writeNotifications[0]?.seq === seq) return;
        break;
      case ScheduledKind.clientTimeout:
      case ScheduledKind.clientRetry:
        if (findOpenOperation(world, data) !== undefined) return;
        break;
      case ScheduledKind.workloadOperation:
        if (clientOf(world.clients, data).nextWorkloadSeq === seq) return;
        break;
      case ScheduledKind.lossOnCutLink:
        return;
    }
    dequeue(queue);
  }
}
