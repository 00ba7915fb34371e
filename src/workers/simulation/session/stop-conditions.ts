/** Moves a history through time, with the reasons to stop before the time that was asked for. */
import {
  advance,
  catchUp,
  createHistory,
  endMoment,
  type History,
  type HistoryOptions,
  type Moment,
  seek,
  seekTime,
  stepEvent,
} from '../../../history/index.ts';
import { messagesInFlight, type Micros, nextEventTime, type Run, type SimEvent } from '../../../sim/index.ts';
import { isRoutineMessage } from '../frame/messages-in-flight.ts';
import type { OpenRunOptions } from '../protocol.ts';

export interface StopConditions {
  readonly to: Micros;
  /** Stop after the first event that sends a message worth watching. */
  readonly stopOnKey: boolean;
  /** Stop after the first event. */
  readonly one?: boolean;
  /** Stop after the first event with one of these marks. */
  readonly stopOnMarks?: number;
  /** Not beyond this moment. */
  readonly stop?: Moment | undefined;
  /** Asked now and then; true when the wall time for this is used up. */
  readonly exhausted: () => boolean;
}

/** Where a run is opened, and how far it is known; see `OpenRunOptions`. */
export type OpenPosition = Omit<OpenRunOptions, 'run'>;

/** Events between two looks at the clock on the wall. */
const EVENTS_PER_CLOCK_CHECK = 64;

/** Stops at a broken safety property in any case. */
export function advanceUntilStop(history: History, conditions: StopConditions): void {
  const { to, one = false, stop = NOWHERE } = conditions;
  const until = { now: Math.min(to, latestReachableTime(history), stop.now), events: stop.events };
  if (one) advance(history, until.now, { maxEvents: eventsTo(history, until, 1) });
  else advanceInBatches(history, until, conditions);
  // What is due at the very instant of the stop comes after it: there only time is left.
  if (history.world.events === stop.events && history.world.now < until.now) seek(history, until);
}

function advanceInBatches(
  history: History,
  until: Moment,
  { stopOnKey, stopOnMarks = 0, exhausted }: StopConditions,
): void {
  const stops = (event: SimEvent) =>
    (event.marks & stopOnMarks) !== 0 || (stopOnKey && sendsKeyMessage(history, event));
  const watches = stopOnKey || stopOnMarks !== 0;
  do {
    if (watches ? !advanceBatchUntil(history, until, stops) : !advanceBatch(history, until)) return;
  } while (!exhausted());
}
const NOWHERE: Moment = { events: Infinity, now: Infinity };

const eventsTo = ({ world }: History, { events }: Moment, most: number): number =>
  Math.max(0, Math.min(most, events - world.events));

/** Under the manual clock time stands still where nothing more is known. */
export function latestReachableTime({ end }: History): Micros {
  return end.manual ? Math.max(end.now, end.run.commands.at(-1)?.at ?? 0) : Infinity;
}

/** False when there is nothing left to do on the way to `to`; likewise below. */
function advanceBatch(history: History, until: Moment): boolean {
  const maxEvents = eventsTo(history, until, EVENTS_PER_CLOCK_CHECK);
  const { stopped } = advance(history, until.now, { maxEvents, stopOnViolation: true });
  return stopped === 'events' && history.world.events < until.events;
}

function advanceBatchUntil(history: History, until: Moment, stops: (event: SimEvent) => boolean): boolean {
  for (let taken = 0; taken < EVENTS_PER_CLOCK_CHECK; taken++) {
    if (nextEventTime(history.world) > until.now || history.world.events >= until.events)
      return advanceBatch(history, until);
    const { length } = history.world.violations;
    const event = stepEvent(history);
    if (event === null) return false;
    if (history.world.violations.length > length || stops(event)) return false;
  }
  return true;
}

function sendsKeyMessage({ world }: History, { sent, firstSent }: SimEvent): boolean {
  return (
    sent > 0 && messagesInFlight(world).some((envelope) => envelope.id >= firstSent && !isRoutineMessage(envelope))
  );
}

/** The history of `run`, known up to `known` or as far as the wall time allows, with the present where it is wanted. */
export function openHistoryAt(
  run: Run,
  wanted: OpenPosition,
  exhausted: StopConditions['exhausted'],
  options: HistoryOptions,
): History {
  const history = createHistory(run, options);
  if (wanted.known !== undefined) catchUp(history, wanted.known, exhausted);
  seekToOpenPosition(history, wanted, exhausted);
  return history;
}

/** The line has been lived up to where it is known; where the present lies further, it is lived on. */
export function seekToOpenPosition(
  history: History,
  wanted: OpenPosition,
  exhausted: StopConditions['exhausted'],
): void {
  const { known, events, taken } = wanted;
  // Time that a manual clock has not seen pass does not pass on the way to it.
  const at = known === undefined ? wanted.at : Math.min(wanted.at, latestReachableTime(history));
  const end = endMoment(history);
  const isShort = events === undefined ? end.now <= at : end.events < events;
  if (isShort) catchUp(history, { events: events ?? Infinity, now: at }, exhausted);
  if (events !== undefined) return seek(history, { events, now: at });
  const before = taken === undefined ? Infinity : eventsBefore(history, at) + taken;
  seekTime(history, at);
  if (before < history.world.events) seek(history, { events: before, now: at });
}

/** How many events are known before this time. */
function eventsBefore(history: History, at: Micros): number {
  if (at === 0) return 0;
  seekTime(history, at - 1);
  return history.world.events;
}
