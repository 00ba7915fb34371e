/**
 * Searches a run for an event, in slices of wall time. The recorded part is searched by its event marks, and beyond
 * that the run is simulated. A successful search stops at the event, and a failed search returns to where it began.
 * Event marks are category bits, such as a role change. A `SessionChangeResult` is a failure, or says which events the next
 * update for the page describes: 'all', or only 'key' events such as elections.
 */
import { advance, endMoment, type History, momentAfter, currentMoment, seek, stepEvent } from '#history/index.ts';
import { findLastEvent, findNextEvent } from '#history/queries/event-search.ts';
import { truncateHistory } from '#history/record/truncate.ts';
import { actionFrom, momentAfterAction } from '#history/record/action-extent.ts';
import { EventMark, type EventId, type Micros, nextEventTime, type SimEvent } from '#sim/index.ts';
import type { EventSearchGoal } from '../protocol.ts';
import {
  type SessionChangeResult,
  currentHistory,
  type SimulationSession,
  requestFullState,
  bumpHistoryVersion,
} from './session.ts';
import { currentLinearizability } from './linearizability-verdict.ts';
import { repeatsStop } from './repeated-stops.ts';
import { createStopTest, findUnmarkedStopBefore, hasUnmarkedStops, skipQuietTime } from './unmarked-stops.ts';

export interface EventSearchLimits {
  /** The simulated time at which a forward search gives up. */
  readonly giveUpAt: Micros;
  /** Called periodically. Returns true when the slice's wall time is used up. */
  readonly isOutOfTime: () => boolean;
}

const EVENTS_PER_CLOCK_CHECK = 64;

/**
 * Runs one slice. A failed search discards what it simulated. Otherwise, the run's former end would be in the past, and
 * a user command there would start a new branch of the run.
 */
export function runSearchSlice(
  session: SimulationSession,
  isFirstSlice: boolean,
  slice: () => SessionChangeResult,
): SessionChangeResult {
  const history = currentHistory(session);
  if (isFirstSlice) {
    const { violations } = history.end;
    session.search = {
      history,
      from: currentMoment(history),
      end: endMoment(history),
      violationCount: violations.length,
    };
  }
  const result = slice();
  if ('search' in result && result.search.isFinished && !result.search.found) returnToSearchStart(session);
  return result;
}

function returnToSearchStart(session: SimulationSession): void {
  const { search } = session;
  const history = currentHistory(session);
  // A lesson can freeze the history to hide the rest of the run. If the search has reached that point, stay there.
  if (history.isFrozen && history.world === history.end) return;
  // If the search ran into a safety or linearizability violation, keep it in view instead of going back.
  if (search?.history !== history || history.end.violations.length > search.violationCount) return;
  const linearizability = currentLinearizability(session);
  if (linearizability.kind === 'notLinearizable' && linearizability.conflict.event >= search.end.events) return;
  const { events, now } = currentMoment(history);
  const { from, end } = search;
  const recordedEnd = endMoment(history);
  const wasTruncated = truncateHistory(history, end);
  seek(history, from);
  // A new history version makes the page drop the worker's replies about the discarded events.
  if (wasTruncated && recordedEnd.events > end.events) bumpHistoryVersion(session);
  else if (from.events !== events || from.now !== now) requestFullState(session);
}

/** Steps through events one at a time until `isGoal` returns true for one of them. */
export function runUntilEvent(
  history: History,
  { giveUpAt, isOutOfTime }: EventSearchLimits,
  isGoal: (event: SimEvent) => boolean,
): SessionChangeResult {
  do {
    for (let eventCount = 0; eventCount < EVENTS_PER_CLOCK_CHECK; eventCount++) {
      if (nextEventTime(history.world) > giveUpAt)
        return { eventFilter: 'key', search: { found: false, isFinished: true } };
      const event = stepEvent(history);
      if (event === null) return { eventFilter: 'key', search: { found: false, isFinished: true } };
      if (isGoal(event)) return { eventFilter: 'all', search: { found: true, isFinished: true } };
    }
  } while (!isOutOfTime());
  return { eventFilter: 'key', search: { found: false, isFinished: false } };
}

export function findEvent(
  session: SimulationSession,
  goal: EventSearchGoal,
  isBackward: boolean,
  limits: EventSearchLimits,
): SessionChangeResult {
  const history = currentHistory(session);
  do {
    const result = isBackward ? findBefore(session, goal) : findAfter(session, goal, limits);
    const maySkip = goal.kind === 'marks' && goal.skipsRepeats && 'search' in result && result.search.found;
    const previous = maySkip ? findPreviousStop(history, goal.marks) : null;
    if (previous === null || !repeatsStop(history, previous)) return result;
  } while (!limits.isOutOfTime());
  return { eventFilter: 'key', search: { found: false, isFinished: false } };
}

/** A switch between the clocks is no event of Raft, and changes nothing on the screen. */
const isMarkedStop = (event: SimEvent, marks: number): boolean =>
  (event.marks & marks) !== 0 && event.command?.name !== 'setClock';

function findAfter(session: SimulationSession, goal: EventSearchGoal, limits: EventSearchLimits): SessionChangeResult {
  const history = currentHistory(session);
  if (goal.kind === 'time') return runToTime(session, limits);
  const { marks } = goal;
  if (hasUnmarkedStops(marks)) {
    if (skipQuietTime(history, marks)) requestFullState(session);
    const isStop = createStopTest(history, history.world, marks);
    const result = runUntilEvent(
      history,
      limits,
      (event) => isStop(history.world, event) || isMarkedStop(event, marks),
    );
    // A lesson's limit may lie after the last event that it allows.
    if (history.isFrozen && 'search' in result && result.search.isFinished && !result.search.found)
      seek(history, endMoment(history));
    return result;
  }
  let matchingEvent = findNextEvent(history, history.world.events, marks);
  while (matchingEvent && !isMarkedStop(matchingEvent, marks))
    matchingEvent = findNextEvent(history, matchingEvent.id + 1, marks);
  if (matchingEvent !== null) return stopAt(session, matchingEvent.id);
  goToEnd(session);
  return runUntilEvent(history, limits, (event) => isMarkedStop(event, marks));
}

function goToEnd(session: SimulationSession): void {
  const history = currentHistory(session);
  const end = endMoment(history);
  if (history.world.events >= end.events) return;
  seek(history, end);
  requestFullState(session);
}

/** Simulates past the end of the recorded run, up to the time `giveUpAt`. */
function runToTime(session: SimulationSession, { giveUpAt, isOutOfTime }: EventSearchLimits): SessionChangeResult {
  goToEnd(session);
  const history = currentHistory(session);
  do {
    const { stopReason } = advance(history, giveUpAt, { maxEvents: EVENTS_PER_CLOCK_CHECK });
    if (stopReason === 'time')
      return { eventFilter: 'key', search: { found: history.world.now >= giveUpAt, isFinished: true } };
  } while (!isOutOfTime());
  return { eventFilter: 'key', search: { found: false, isFinished: false } };
}

/** Searches backward. It skips the latest event, so that repeating a search doesn't find the same event again. */
function findBefore(session: SimulationSession, goal: EventSearchGoal): SessionChangeResult {
  const history = currentHistory(session);
  const event = goal.kind === 'marks' ? findPreviousStop(history, goal.marks) : null;
  return event === null ? { eventFilter: 'key', search: { found: false, isFinished: true } } : stopAt(session, event);
}

function findPreviousStop(history: History, marks: number): EventId | null {
  const marked = findPreviousMarkedEvent(history, marks)?.id ?? null;
  return findUnmarkedStopBefore(history, marked ?? -1, marks) ?? marked;
}

/** A step such as Cut ends by clearing away messages. Going back from there skips its command, which looks the same. */
function findPreviousMarkedEvent(history: History, marks: number): SimEvent | null {
  const { events, lastStepIndex } = history.world;
  const latest = findLastEvent(history, events, marks);
  const isCommandOfCurrentStep =
    lastStepIndex >= 0 &&
    latest !== null &&
    (latest.marks & EventMark.userAction) !== 0 &&
    latest.id > history.commandEventIds[lastStepIndex]! &&
    events <= momentAfterAction(history, actionFrom(history, lastStepIndex)).events;
  let stop = findLastEvent(history, isCommandOfCurrentStep ? latest.id : events - 1, marks);
  while (stop && !isMarkedStop(stop, marks)) stop = findLastEvent(history, stop.id, marks);
  return stop;
}

function stopAt(session: SimulationSession, event: EventId): SessionChangeResult {
  const history = currentHistory(session);
  seek(history, momentAfter(history, event));
  requestFullState(session);
  return { eventFilter: 'all', search: { found: true, isFinished: true } };
}
