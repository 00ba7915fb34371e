/** The moment at which a step is taken. */
import { findCondition } from '../../../sim/conditions/index.ts';
import { type NamedCondition, parseCondition } from '../../../sim/conditions/parse.ts';
import { eventById } from '../../../history/index.ts';
import { predicateFor } from '../../../sim/conditions/predicates/index.ts';
import { CHECKS, type CommandArgs, type EventId, type Micros, type SimEvent, type World } from '../../../sim/index.ts';
import { passTimeTo } from '../../../sim/event-loop.ts';
import { MS } from '../../../sim/util/time.ts';
import { isCoveredBy } from '../check-names.ts';
import type { StepWait } from '../types.ts';
import { awaitStart, advanceTo, type ScenarioRunState } from './run-state.ts';

/** Waits as a step says; `done`: the first event that the step before it has done. '' or what it waited for in vain. */
export function waitForStep(play: ScenarioRunState, wait: StepWait | null, done: EventId): string {
  if (wait?.kind !== 'at') awaitStart(play);
  switch (wait?.kind) {
    case undefined:
      return '';
    case 'at':
      return awaitPosition(play, wait.at, wait.after);
    case 'later':
      advanceTo(play, play.history.world.now + wait.by);
      play.exact = wait.by > 0;
      return '';
    case 'until':
      return awaitCondition(play, wait, done);
  }
}

/** All events before `at`, then `after` of that very instant. */
function awaitPosition(play: ScenarioRunState, at: Micros, after: number): string {
  const { world } = play.history;
  play.exact = true;
  if (at < world.now) return `This step is scheduled for ${at / MS} ms, but the time is already ${world.now / MS} ms.`;
  if (at === world.now && after < world.takenNow) {
    return `This step is scheduled for ${at / MS} ms with n = ${after}, but the event count at that time is already ${world.takenNow}.`;
  }
  if (at > world.now) {
    advanceTo(play, at - 1);
    if (play.stopReason === '') passTimeTo(world, at);
  }
  if (play.stopReason === '' && after > world.takenNow) advanceTo(play, at, after - world.takenNow);
  return '';
}

type Until = Extract<StepWait, { kind: 'until' }>;

/** The sets of arguments that each end the wait: more than one if a name covers several checks. */
function alternativesOf({ name, args }: NamedCondition): readonly CommandArgs[] {
  const covered = name === 'violation' ? CHECKS.filter(({ id }) => isCoveredBy(id, args['property'])) : [];
  return covered.length > 0 ? covered.map(({ id }) => ({ property: id })) : [args];
}

/** What the step before it has done last may have made the condition true already. */
function awaitCondition(play: ScenarioRunState, { condition: name, args, within }: Until, done: EventId): string {
  const parsed = parseCondition({ name, args });
  if (!parsed.ok) return parsed.problem;
  const { condition } = parsed;
  const holds = predicateFor(condition.name);
  const alternatives = alternativesOf(condition);
  const meets = (event: SimEvent | undefined, world: World) =>
    event !== undefined && alternatives.some((one) => holds(world, event, one));
  const { history } = play;
  const last = history.world.events - 1;
  if (last >= done && meets(eventById(history, last), history.world)) return '';
  const deadline = history.world.now + within;
  while (play.stopReason === '') {
    const { events } = history.world;
    advanceTo(play, deadline, 1);
    if (history.world.events === events) break;
    if (meets(history.world.draft, history.world)) return '';
  }
  // What ends the scenario is told instead: it has not waited so long.
  return play.stopReason !== ''
    ? ''
    : `Timed out after ${within / MS} ms while waiting until ${findCondition(condition.name)!.sentence(condition.args)}.`;
}
