/** Moves the present of a history: on into what is known and beyond it, back, anywhere; and acts at the end. */
import { executeCommand } from '../../sim/command-handlers/execution.ts';
import { nextEventTime, nextIsConsequenceOf, passTimeTo, takeEvent, takeEventDueBy } from '../../sim/event-loop.ts';
import type { CommandInput, CommandName } from '../../sim/index.ts';
import { type EventId, KEY_EVENT_MARKS, EventMark, type Micros, type SimEvent } from '../../sim/state/types.ts';
import { forkWorld } from '../../sim/state/world.ts';
import { type History, recordEvent } from './history.ts';
import type { Moment } from './moment.ts';
import { eventById, isAtOrPastEnd, nearestWorld, replayTo, worldAtTime } from './replay.ts';

export interface AdvanceOptions {
  /** At most so many events. */
  readonly maxEvents?: number;
  readonly stopOnKey?: boolean;
  readonly stopOnViolation?: boolean;
}
export interface AdvanceResult {
  readonly taken: number;
  /** Why it stopped; with `time` the clock stands at the time asked for, or at the end of a closed history. */
  readonly stopped: 'time' | 'events' | 'key' | 'violation';
}

/** Takes the events up to and including `to`: those that are known again, then new ones, which are recorded. */
export function advance(history: History, to: Micros, options: AdvanceOptions = {}): AdvanceResult {
  const { maxEvents = Infinity, stopOnKey = false, stopOnViolation = false } = options;
  const stopMarks = (stopOnKey ? KEY_EVENT_MARKS : 0) | (stopOnViolation ? EventMark.violation : 0);
  for (let taken = 0; ; taken++) {
    if (taken === maxEvents && nextEventTime(history.world) <= to) return { taken, stopped: 'events' };
    const event = takeOne(history, to);
    if (event === null) return { taken, stopped: 'time' };
    if ((event.marks & stopMarks) !== 0) {
      const broken = stopOnViolation && (event.marks & EventMark.violation) !== 0;
      return { taken: taken + 1, stopped: broken ? 'violation' : 'key' };
    }
  }
}

/** Takes the next event, whenever it is due; null when nothing ever is, or may be. */
export function stepEvent(history: History): SimEvent | null {
  if (history.world.events === history.end.events) {
    if (history.closed) return null;
    history.world = history.end;
  }
  const { world } = history;
  if (takeEvent(world) === null) return null;
  taken(history);
  return world.draft;
}

/**
 * Does something now: it becomes a command of the run at this very position. The messages that a cut stops die at
 * once, so that a paused page shows the cut as it is. Nothing known may lie ahead: see `branches`.
 */
export function issueCommand<Name extends CommandName>(
  history: History,
  name: Name,
  args: CommandInput<Name>,
): SimEvent {
  if (!isAtEnd(history)) throw new Error('A command can only be issued at the end of the recorded history.');
  // Of what is known, at most time without events lies ahead, and that is no loss.
  history.end = history.world;
  const { world } = history;
  const event = executeCommand(world, name, args);
  recordEvent(history);
  while (nextIsConsequenceOf(world, event.id) && takeEventDueBy(world, world.now)) recordEvent(history);
  return event;
}

/** Whether nothing known lies ahead of the present: no event that was taken, no command of the run. */
export function isAtEnd({ world, end }: History): boolean {
  return world.events === end.events && end.nextCommand === end.run.commands.length;
}

export const currentMoment = ({ world }: History): Moment => ({ events: world.events, now: world.now });

/** How far the history is known. */
export const endMoment = ({ end }: History): Moment => ({ events: end.events, now: end.now });

/** Goes to a moment; what lies beyond what is known is taken for its end, and too early a time for the earliest. */
export function seek(history: History, moment: Moment): void {
  const { world, end } = history;
  if (isAtOrPastEnd(history, moment)) {
    history.world = end;
    return;
  }
  const from = nearestWorld(history, moment);
  history.world = replayTo(history, from === world ? world : forkWorld(from), moment);
  settle(history);
}

/** Goes to after all events up to and including `at`, or to the end of what is known. */
export function seekTime(history: History, at: Micros): void {
  history.world = at >= history.end.now ? history.end : worldAtTime(history, at);
  settle(history);
}

/** Takes back the look at one event: goes to just after the one before it. False at the start. */
export function stepBack(history: History): boolean {
  const { events } = history.world;
  if (events === 0) return false;
  seek(history, { events: events - 1, now: 0 });
  return true;
}

/** The instant of event `id`, when it has not been taken yet. */
export function momentBefore(history: History, id: EventId): Moment {
  const event = eventById(history, id);
  return event === undefined ? endMoment(history) : { events: id, now: event.at };
}

/** Just after event `id`; the start for the id before the first. */
export function momentAfter(history: History, id: EventId): Moment {
  if (id < 0) return { events: 0, now: 0 };
  const event = eventById(history, id);
  return event === undefined ? endMoment(history) : { events: id + 1, now: event.at };
}

/** One event up to `to`, known or new; without one the clock passes to `to`. */
function takeOne(history: History, to: Micros): SimEvent | null {
  const { world, end } = history;
  if (world !== end && world.events === end.events) {
    // Only time is left of what is known.
    if (to < end.now) {
      passTimeTo(world, to);
      return null;
    }
    history.world = end;
  }
  const present = history.world;
  if (present === end && history.closed) return null;
  if (takeEventDueBy(present, to)) {
    taken(history);
    return present.draft;
  }
  passTimeTo(present, to);
  if (present !== end) settle(history);
  return null;
}

/** An event was taken at the present: a new one is recorded, one that is known may have been the last of them. */
function taken(history: History): void {
  if (history.world === history.end) recordEvent(history);
  else settle(history);
}

/** A replay that has come to the end of what is known gives way to the world that stands there. */
function settle(history: History): void {
  const { world, end } = history;
  if (world.events === end.events && world.now >= end.now) history.world = end;
}
