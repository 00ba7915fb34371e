/** What a scenario that is being played has come to, and the bounds that nothing in it can pass. */
import { catchUp, createHistory, type History, type HistoryOptions } from '../../../history/index.ts';
import { MANUAL_STEP_TIME, type Micros } from '../../../sim/index.ts';
import { HOUR } from '../../../sim/util/time.ts';
import type { Scenario } from '../types.ts';

export interface ScenarioRunOptions extends HistoryOptions {
  /** Events after which a scenario is given up. */
  readonly maxEvents?: number;
  /** Asked now and then: true once whoever waits for the end waits no longer. */
  readonly isOutOfTime?: () => boolean;
}

export interface ScenarioRunState {
  readonly history: History;
  readonly maxEvents: number;
  readonly isOutOfTime: () => boolean;
  /** Each step has its exact place: what is refused was refused in the run that it was taken from. */
  readonly recorded: boolean;
  /** Why nothing more is played; '' while it goes on. */
  stopReason: string;
  /** The next act takes place at this very instant, whatever the clock. */
  exact: boolean;
}

/** No scenario that a class goes through comes near. */
const MAX_EVENTS = 2_000_000;
const LONGEST: Micros = HOUR;

export function createRunState(
  { start, steps }: Scenario,
  { maxEvents = MAX_EVENTS, isOutOfTime = () => false, ...options }: ScenarioRunOptions,
): ScenarioRunState {
  const recorded = steps.every(({ wait }) => wait?.kind === 'at');
  return { history: createHistory(start, options), maxEvents, isOutOfTime, recorded, stopReason: '', exact: false };
}

/** Lets time pass up to `time`, with all that happens until then. */
export function advanceTo(play: ScenarioRunState, time: Micros, eventsToTake = Infinity): void {
  const { history, maxEvents, isOutOfTime } = play;
  const { world } = history;
  const last = Math.min(maxEvents, world.events + eventsToTake);
  const goesOn = !isOutOfTime() && catchUp(history, { events: last, now: Math.min(time, LONGEST) }, isOutOfTime);
  if (!goesOn) play.stopReason = takesTooLong(history.world.events);
  else if (history.world.events >= maxEvents) play.stopReason = tooManyEvents(maxEvents);
  else if (time > LONGEST && history.world.now >= LONGEST) {
    play.stopReason = 'The scenario was stopped here because it reached the limit of one hour of simulated time.';
  }
}

const takesTooLong = (events: number): string =>
  `The scenario was stopped after ${events} events because it was taking too long to run.`;

const tooManyEvents = (most: number): string =>
  `The scenario was stopped here because it reached the limit of ${most} events.`;

/** Under the manual clock, where time does not pass by itself, an act comes a little later than the one before. */
export function advanceBeforeManualAction(play: ScenarioRunState): void {
  const { world } = play.history;
  if (world.events >= play.maxEvents) play.stopReason = tooManyEvents(play.maxEvents);
  else if (play.isOutOfTime()) play.stopReason = takesTooLong(world.events);
  else if (world.manual && !play.exact) advanceTo(play, world.now + MANUAL_STEP_TIME);
  play.exact = false;
}

/** Nothing is done before the servers have started: the first ones at time 0, others when they are added. */
export function awaitStart(play: ScenarioRunState): void {
  const { world } = play.history;
  while (play.stopReason === '' && world.nodes.some(({ booted }) => !booted)) advanceTo(play, world.now, 1);
}
