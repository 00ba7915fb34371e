/** A question put to a world of the simulator: searched, or walked through by hand. */
import { Exploration } from '../explorer/exploration.ts';
import { follow, type Followed, shows, successors } from '../explorer/follow.ts';
import { Space } from '../explorer/space.ts';
import type { Goal, Taken } from '../explorer/types.ts';
import type { Parsed, World } from '../sim/index.ts';
import { boundsProblem } from './bounds.ts';
import { prepare, type Prepared } from './by-hand.ts';
import { demandServer, Unaskable } from './goals/aim.ts';
import { aimOf } from './goals/index.ts';
import { MOST_BYTES, sizeProblem } from './limits.ts';
import { builtRun } from './logs/build.ts';
import { modelOf } from './model.ts';
import { replay } from './replay.ts';
import { type Resolved, resolveQuestion } from './resolve-question.ts';
import { stepOf } from './says.ts';
import type { Bounds, Choice, Ending, Question, Search, Walk } from './types.ts';

export interface SearchOptions {
  /** Steps that are taken already. A found run begins with them; `bounds.steps` counts from their end. */
  readonly after?: readonly Choice[];
  /** It ends unfinished at so many states, and in any case before it takes a gigabyte. */
  readonly mostStates?: number;
}

/** Where a run to given logs is known, a shortest one is looked for among so many states. */
const STATES_FOR_SHORTER = 200_000;

export function openSearch(
  world: World,
  question: Question,
  bounds: Bounds,
  { after = [], mostStates = Infinity }: SearchOptions = {},
): Parsed<{ search: Search }> {
  const opened = open(world, question, bounds, after);
  if (!opened.ok) return opened;
  const { prepared, space, goal, run, state } = opened;
  const exploration = new Exploration(space, goal, bounds.steps, state);
  const built = question.kind === 'logs' ? builtRun(space, state, question.logs, bounds, world.options) : null;
  const found = (rest: readonly Taken[], shortest: boolean): Ending => {
    return { kind: 'found', found: replay(prepared, [...run, ...rest]), shortest };
  };

  function endingAfter(states: number): Ending | null {
    for (let left = states; left > 0; left -= BETWEEN_LOOKS) {
      const outcome = exploration.advance(Math.min(left, BETWEEN_LOOKS));
      if (outcome !== null) return outcome.kind === 'found' ? found(outcome.run, true) : outcome;
      if (built !== null && exploration.states >= Math.min(STATES_FOR_SHORTER, mostStates)) return found(built, false);
      if (exploration.states >= mostStates || exploration.bytes >= MOST_BYTES) return { kind: 'unfinished' };
    }
    return null;
  }

  let ending: Ending | null = null;
  const advance: Search['advance'] = (more) => {
    ending ??= endingAfter(more);
    const { states, depth, share } = exploration;
    return { states, depth, share, ending };
  };
  return { ok: true, search: { ...opened.resolved, assumes: prepared.assumes, advance } };
}

/** After so many states the limits are looked at. */
const BETWEEN_LOOKS = 100;

/** `bounds.steps` is left to the caller. */
export function walk(
  world: World,
  question: Question,
  bounds: Bounds,
  choices: readonly Choice[],
): Parsed<{ walk: Walk }> {
  const opened = open(world, question, bounds, choices);
  if (!opened.ok) return opened;
  const { prepared, space, goal, run, state } = opened;
  const next = successors(space, state)
    .filter(({ taken }) => taken.after !== taken.before || shows(goal, taken))
    .map(({ taken }) => stepOf(taken, world.options));
  const played = replay(prepared, run, { kept: space.cluster(state).flights });
  return { ok: true, walk: { played, shows: run.length > 0 && shows(goal, run.at(-1)!), next } };
}

interface Opened extends Followed<unknown> {
  readonly resolved: Resolved;
  readonly prepared: Prepared;
  readonly space: Space<unknown>;
  readonly goal: Goal<unknown>;
}

function open(world: World, question: Question, bounds: Bounds, choices: readonly Choice[]): Parsed<Opened> {
  const problem = boundsProblem(bounds) ?? sizeProblem(world);
  if (problem !== null) return { ok: false, problem };
  try {
    const { down = [] } = question;
    for (const server of down) demandServer(world, server);
    const prepared = prepare(world, down);
    const resolved = resolveQuestion(prepared.world, question);
    const aim = aimOf(prepared.world, resolved.question, bounds);
    const space = new Space(modelOf(prepared.world, bounds, aim));
    const { run, state } = follow(space, choices);
    if (run.length < choices.length)
      return { ok: false, problem: `Step ${run.length + 1} cannot happen within these bounds.` };
    const assumes = [...prepared.assumes, ...(aim.assumes ?? [])];
    return { ok: true, resolved, prepared: { ...prepared, assumes }, space, goal: aim.goal, run, state };
  } catch (error) {
    if (error instanceof Unaskable) return { ok: false, problem: error.message };
    throw error;
  }
}
