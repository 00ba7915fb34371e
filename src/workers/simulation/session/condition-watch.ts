/**
 * Waits for a condition without a word in the simulator's loop: on the way to each frame the events that have come are
 * lived once more, and asked. Loaded when the first condition is watched.
 */
import { parseCondition } from '../../../sim/conditions/parse.ts';
import { forkHistory } from '../../../history/record/fork.ts';
import type { History } from '../../../history/record/history.ts';
import { firstDivergentEvent } from '../../../history/record/divergence.ts';
import { worldAt } from '../../../history/record/replay.ts';
import { predicateFor } from '../../../sim/conditions/predicates/index.ts';
import { takeEventDueBy } from '../../../sim/event-loop.ts';
import { type MoveResult, currentHistory, problem, type SimulationSession, type ConditionWatch } from './session.ts';

export function setConditionWatch(session: SimulationSession, raw: unknown): MoveResult {
  session.watch = null;
  if (raw === null) return { news: 'key' };
  const parsed = parseCondition(raw);
  if (!parsed.ok) return problem('badRequest', parsed.problem);
  const { name, args } = parsed.condition;
  const holds = predicateFor(name);
  session.watch = createWatch(currentHistory(session), (world, event) => holds(world, event, args));
  return { news: 'key' };
}

type Meets = (world: History['world'], event: History['world']['draft']) => boolean;

/** From the present on; in a line that has parted before it, from what was done there. */
function createWatch(since: History, meets: Meets): ConditionWatch {
  const start = forkHistory(since);
  let conditionMet = false;
  /** The line that was looked at, and its world up to where it was looked at. */
  let line: History | null = null;
  let world = start.world;

  return {
    conditionMet(history) {
      if (conditionMet) return true;
      // A search in vain makes a line shorter again.
      if (line !== history || history.end.events < world.events) {
        const first = Math.min(start.world.events, firstDivergentEvent(history, start));
        world = worldAt(history, { events: first, now: 0 });
        line = history;
      }
      world.run = history.end.run;
      while (!conditionMet && world.events < history.world.events && takeEventDueBy(world, Infinity))
        conditionMet = meets(world, world.draft);
      return conditionMet;
    },
  };
}
