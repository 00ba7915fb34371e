/**
 * Searches a run for an event, in slices of wall time. The recorded part is searched by its event marks, and beyond
 * that the run is simulated. A successful search stops at the event, and a failed search returns to where it began.
 */
import {
  advance,
  endMoment,
  eventsBackFrom,
  findLastEvent,
  findNextEvent,
  type History,
  momentAfter,
  currentMoment,
  seek,
  stepEvent,
  truncateHistory,
} from '../../../history/index.ts';
import { endsMessage, type EventId, type Micros, nextEventTime, type SimEvent } from '../../../sim/index.ts';
import type { EventSearchGoal } from '../protocol.ts';
import { type MoveResult, currentHistory, type SimulationSession, requestKeyframe, startNewEpoch } from './session.ts';
import { currentVerdict } from './linearizability-verdict.ts';

export interface EventSearchLimits {
  /** The simulated time at which a forward search gives up. */
  readonly until: Micros;
  /** Called periodically. Returns true when the slice's wall time is used up. */
  readonly exhausted: () => boolean;
}

const EVENTS_PER_CLOCK_CHECK = 64;

/**
 * Runs one slice. A failed search discards what it simulated, so that a command at the old end doesn't start a branch.
 */
export function runSearchSlice(session: SimulationSession, isFirstSlice: boolean, slice: () => MoveResult): MoveResult {
  const history = currentHistory(session);
  if (isFirstSlice) {
    const { violations } = history.end;
    session.search = { history, from: currentMoment(history), end: endMoment(history), violations: violations.length };
  }
  const result = slice();
  if ('search' in result && result.search.over && !result.search.found) returnToSearchStart(session);
  return result;
}

function returnToSearchStart(session: SimulationSession): void {
  const { search } = session;
  const history = currentHistory(session);
  // If the search has reached a hold, stay there.
  // A hold is where a lesson hides the rest of the run. A held history is `closed`.
  if (history.closed && history.world === history.end) return;
  // If the search ran into a safety or linearizability violation, keep it in view instead of going back.
  if (search?.history !== history || history.end.violations.length > search.violations) return;
  const verdict = currentVerdict(session);
  if (verdict.kind === 'notLinearizable' && verdict.conflict.event >= search.end.events) return;
  const { events, now } = currentMoment(history);
  const { from, end } = search;
  const recordedEnd = endMoment(history);
  const wasTruncated = truncateHistory(history, end);
  seek(history, from);
  // A new epoch makes the page drop replies about the discarded events. A keyframe resends the whole state.
  if (wasTruncated && recordedEnd.events > end.events) startNewEpoch(session);
  else if (from.events !== events || from.now !== now) requestKeyframe(session);
}

/** Takes events one at a time until `isGoal` returns true for one of them. */
export function runUntilEvent(
  history: History,
  { until, exhausted: isOutOfTime }: EventSearchLimits,
  isGoal: (event: SimEvent) => boolean,
): MoveResult {
  do {
    for (let eventCount = 0; eventCount < EVENTS_PER_CLOCK_CHECK; eventCount++) {
      // `over` means that no more slices are needed.
      if (nextEventTime(history.world) > until) return { eventFilter: 'key', search: { found: false, over: true } };
      const event = stepEvent(history);
      if (event === null) return { eventFilter: 'key', search: { found: false, over: true } };
      if (isGoal(event)) return { eventFilter: 'all', search: { found: true, over: true } };
    }
  } while (!isOutOfTime());
  return { eventFilter: 'key', search: { found: false, over: false } };
}

export function findEvent(
  session: SimulationSession,
  goal: EventSearchGoal,
  isBackward: boolean,
  search: EventSearchLimits,
): MoveResult {
  return isBackward ? findBefore(session, goal, search) : findAfter(session, goal, search);
}

function findAfter(session: SimulationSession, goal: EventSearchGoal, search: EventSearchLimits): MoveResult {
  const history = currentHistory(session);
  if (goal.kind === 'message') return runUntilEvent(history, search, endsMessage);
  if (goal.kind === 'time') return runToTime(session, search);
  const { marks } = goal;
  const matchingEvent = findNextEvent(history, history.world.events, marks);
  if (matchingEvent !== null) return stopAt(session, matchingEvent.id);
  goToEnd(session);
  return runUntilEvent(history, search, (event) => (event.marks & marks) !== 0);
}

function goToEnd(session: SimulationSession): void {
  const history = currentHistory(session);
  const end = endMoment(history);
  if (history.world.events >= end.events) return;
  seek(history, end);
  requestKeyframe(session);
}

/** Simulates past the end of the recorded run, up to the time `until`. */
function runToTime(session: SimulationSession, { until, exhausted: isOutOfTime }: EventSearchLimits): MoveResult {
  goToEnd(session);
  const history = currentHistory(session);
  do {
    const { stopped: stopReason } = advance(history, until, { maxEvents: EVENTS_PER_CLOCK_CHECK });
    if (stopReason === 'time') return { eventFilter: 'key', search: { found: history.world.now >= until, over: true } };
  } while (!isOutOfTime());
  return { eventFilter: 'key', search: { found: false, over: false } };
}

/** Searches backward. It skips the latest event, so that repeating a search doesn't find the same event again. */
function findBefore(
  session: SimulationSession,
  goal: EventSearchGoal,
  { exhausted: isOutOfTime }: EventSearchLimits,
): MoveResult {
  const history = currentHistory(session);
  const before = history.world.events - 1;
  if (goal.kind === 'message') return findArrivalBefore(session, before, isOutOfTime);
  const matchingEvent = goal.kind === 'marks' ? findLastEvent(history, before, goal.marks) : null;
  return matchingEvent === null
    ? { eventFilter: 'key', search: { found: false, over: true } }
    : stopAt(session, matchingEvent.id);
}

function stopAt(session: SimulationSession, event: EventId): MoveResult {
  const history = currentHistory(session);
  seek(history, momentAfter(history, event));
  requestKeyframe(session);
  return { eventFilter: 'all', search: { found: true, over: true } };
}

/**
 * Deliveries have no event mark, so this scans every event. That can take long if all servers were down for a while.
 */
function findArrivalBefore(session: SimulationSession, before: EventId, isOutOfTime: () => boolean): MoveResult {
  const history = currentHistory(session);
  let scannedCount = 0;
  for (const event of eventsBackFrom(history, before - 1)) {
    if (endsMessage(event)) return stopAt(session, event.id);
    if (++scannedCount % EVENTS_PER_CLOCK_CHECK === 0 && isOutOfTime()) {
      seek(history, momentAfter(history, event.id));
      requestKeyframe(session);
      return { eventFilter: 'key', search: { found: false, over: false } };
    }
  }
  return { eventFilter: 'key', search: { found: false, over: true } };
}
