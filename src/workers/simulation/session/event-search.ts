/**
 * Searches through time, in slices of wall time: what is known is searched by its marks, beyond it the run goes on. A
 * search leaves the present where it has come to, or when it was in vain, where it began.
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
  /** Simulated time to which the run goes on beyond what is known. */
  readonly until: Micros;
  /** Asked now and then; true when the wall time for this is used up. */
  readonly exhausted: () => boolean;
}

/** Events between two looks at the clock on the wall. */
const EVENTS_PER_CLOCK_CHECK = 64;

/** One slice. What a search in vain has seen beyond the end is forgotten, so that an act there still just goes on. */
export function runSearchSlice(session: SimulationSession, begins: boolean, slice: () => MoveResult): MoveResult {
  const history = currentHistory(session);
  if (begins) {
    const { violations } = history.end;
    session.search = { history, from: currentMoment(history), end: endMoment(history), violations: violations.length };
  }
  const done = slice();
  if ('search' in done && done.search.over && !done.search.found) returnToSearchStart(session);
  return done;
}

function returnToSearchStart(session: SimulationSession): void {
  const { search } = session;
  const history = currentHistory(session);
  // What is held ends the way on, and there one waits.
  if (history.closed && history.world === history.end) return;
  // A property that broke on the way, or a wrong answer, is worth more than the way back.
  if (search?.history !== history || history.end.violations.length > search.violations) return;
  const verdict = currentVerdict(session);
  if (verdict.kind === 'notLinearizable' && verdict.conflict.event >= search.end.events) return;
  const { events, now } = currentMoment(history);
  const { from, end } = search;
  const known = endMoment(history);
  const isLonger = truncateHistory(history, end);
  seek(history, from);
  if (isLonger && known.events > end.events) startNewEpoch(session);
  else if (from.events !== events || from.now !== now) requestKeyframe(session);
}

/** To the next event for which `meets` is true, taking every event on the way. */
export function runUntilEvent(
  history: History,
  { until, exhausted }: EventSearchLimits,
  meets: (event: SimEvent) => boolean,
): MoveResult {
  do {
    for (let taken = 0; taken < EVENTS_PER_CLOCK_CHECK; taken++) {
      if (nextEventTime(history.world) > until) return { news: 'key', search: { found: false, over: true } };
      const event = stepEvent(history);
      if (event === null) return { news: 'key', search: { found: false, over: true } };
      if (meets(event)) return { news: 'all', search: { found: true, over: true } };
    }
  } while (!exhausted());
  return { news: 'key', search: { found: false, over: false } };
}

export function findEvent(
  session: SimulationSession,
  goal: EventSearchGoal,
  back: boolean,
  search: EventSearchLimits,
): MoveResult {
  return back ? findBefore(session, goal, search) : findAfter(session, goal, search);
}

function findAfter(session: SimulationSession, goal: EventSearchGoal, search: EventSearchLimits): MoveResult {
  const history = currentHistory(session);
  if (goal.kind === 'message') return runUntilEvent(history, search, endsMessage);
  if (goal.kind === 'time') return runOn(session, search);
  const { marks } = goal;
  const known = findNextEvent(history, history.world.events, marks);
  if (known !== null) return stopAt(session, known.id);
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

/** Past the end of what is known, to a time. */
function runOn(session: SimulationSession, { until, exhausted }: EventSearchLimits): MoveResult {
  goToEnd(session);
  const history = currentHistory(session);
  do {
    const { stopped } = advance(history, until, { maxEvents: EVENTS_PER_CLOCK_CHECK });
    if (stopped === 'time') return { news: 'key', search: { found: history.world.now >= until, over: true } };
  } while (!exhausted());
  return { news: 'key', search: { found: false, over: false } };
}

/** The event that made the present does not count: it was found last time. */
function findBefore(session: SimulationSession, goal: EventSearchGoal, { exhausted }: EventSearchLimits): MoveResult {
  const history = currentHistory(session);
  const before = history.world.events - 1;
  if (goal.kind === 'message') return findArrivalBefore(session, before, exhausted);
  const known = goal.kind === 'marks' ? findLastEvent(history, before, goal.marks) : null;
  return known === null ? { news: 'key', search: { found: false, over: true } } : stopAt(session, known.id);
}

function stopAt(session: SimulationSession, event: EventId): MoveResult {
  const history = currentHistory(session);
  seek(history, momentAfter(history, event));
  requestKeyframe(session);
  return { news: 'all', search: { found: true, over: true } };
}

/** No count tells where messages arrive, so every event is looked at: while all servers are down, that may take long. */
function findArrivalBefore(session: SimulationSession, before: EventId, exhausted: () => boolean): MoveResult {
  const history = currentHistory(session);
  let looked = 0;
  for (const event of eventsBackFrom(history, before - 1)) {
    if (endsMessage(event)) return stopAt(session, event.id);
    if (++looked % EVENTS_PER_CLOCK_CHECK === 0 && exhausted()) {
      seek(history, momentAfter(history, event.id));
      requestKeyframe(session);
      return { news: 'key', search: { found: false, over: false } };
    }
  }
  return { news: 'key', search: { found: false, over: true } };
}
