/** Runs a query from a simulator world, either as a search or one user-chosen step at a time. */
import { BreadthFirstSearch } from './engine/breadth-first-search.ts';
import { followScript, type ScriptResult, reachesGoal, successors } from './engine/scripted-steps.ts';
import { StateSpace } from './engine/state-space.ts';
import type { SearchGoal, ModelStep } from './engine/types.ts';
import type { ParseResult, World } from '../sim/index.ts';
import { boundsProblem } from './bounds.ts';
import { prepareWorld, type PreparedWorld } from './replay/manual-world.ts';
import { requireServer, UnsupportedQueryError } from './search-target.ts';
import { targetForQuery } from './goals/index.ts';
import { MAX_SEARCH_BYTES, sizeProblem } from './limits.ts';
import { executePlan } from './log-planner/execution.ts';
import { modelFromWorld } from './model.ts';
import { replaySteps } from './replay/replay.ts';
import { type ResolvedQuery, resolveQuery } from './query-resolution.ts';
import { describeStep } from './replay/step-text.ts';
import type {
  ModelCheckBounds,
  ModelChoice,
  ModelCheckResult,
  ModelCheckQuery,
  ModelCheck,
  ManualWalk,
} from './types.ts';

export interface ModelCheckOptions {
  /** Steps that have already been taken. A found run starts with them, and they don't count toward `bounds.steps`. */
  readonly takenSteps?: readonly ModelChoice[];
  /** The search ends as `unfinished` after this many states, or earlier if it reaches its memory limit. */
  readonly maxStates?: number;
}

/**
 * A `logs` query asks for a run that produces given logs, and a planner can often build one without searching. The
 * search then looks for a shorter run in at most this many states.
 */
const MAX_STATES_FOR_SHORTER_RUN = 200_000;

export function startModelCheck(
  world: World,
  query: ModelCheckQuery,
  bounds: ModelCheckBounds,
  { takenSteps = [], maxStates = Infinity }: ModelCheckOptions = {},
): ParseResult<{ search: ModelCheck }> {
  const setup = setUpSearch(world, query, bounds, takenSteps);
  if (!setup.ok) return setup;
  const { preparedWorld, space, goal, run, state } = setup;
  const search = new BreadthFirstSearch(space, goal, bounds.steps, state);
  const plannedRun = query.kind === 'logs' ? executePlan(space, state, query.logs, bounds, world.options) : null;
  const foundResult = (remainingSteps: readonly ModelStep[], isShortest: boolean): ModelCheckResult => {
    return { kind: 'found', witness: replaySteps(preparedWorld, [...run, ...remainingSteps]), isShortest };
  };

  function exploreStates(states: number): ModelCheckResult | null {
    for (let remainingStates = states; remainingStates > 0; remainingStates -= STATES_PER_LIMIT_CHECK) {
      const outcome = search.advance(Math.min(remainingStates, STATES_PER_LIMIT_CHECK));
      if (outcome !== null) return outcome.kind === 'found' ? foundResult(outcome.run, true) : outcome;
      if (plannedRun !== null && search.stateCount >= Math.min(MAX_STATES_FOR_SHORTER_RUN, maxStates))
        return foundResult(plannedRun, false);
      if (search.stateCount >= maxStates || search.estimatedBytes >= MAX_SEARCH_BYTES) return { kind: 'unfinished' };
    }
    return null;
  }

  let result: ModelCheckResult | null = null;
  const advance: ModelCheck['advance'] = (stateCount) => {
    result ??= exploreStates(stateCount);
    const { stateCount: states, depth, depthFraction } = search;
    return { stateCount: states, depth, depthFraction, result };
  };
  return { ok: true, search: { ...setup.resolvedQuery, assumptions: preparedWorld.assumptions, advance } };
}

const STATES_PER_LIMIT_CHECK = 100;

/** Replays the chosen steps and lists the possible next ones. The caller must enforce `bounds.steps`. */
export function walkSteps(
  world: World,
  query: ModelCheckQuery,
  bounds: ModelCheckBounds,
  choices: readonly ModelChoice[],
): ParseResult<{ walk: ManualWalk }> {
  const setup = setUpSearch(world, query, bounds, choices);
  if (!setup.ok) return setup;
  const { preparedWorld, space, goal, run, state } = setup;
  const nextSteps = successors(space, state)
    .filter(({ step }) => step.after !== step.before || reachesGoal(goal, step))
    .map(({ step }) => describeStep(step, world.options));
  // The witness is the run as replayed in the simulator.
  const witness = replaySteps(preparedWorld, run, { keptMessages: space.toCluster(state).messagesInFlight });
  return {
    ok: true,
    walk: { witness, reachesGoal: run.length > 0 && reachesGoal(goal, run.at(-1)!), possibleSteps: nextSteps },
  };
}

interface SearchSetup extends ScriptResult<unknown> {
  readonly resolvedQuery: ResolvedQuery;
  readonly preparedWorld: PreparedWorld;
  readonly space: StateSpace<unknown>;
  readonly goal: SearchGoal<unknown>;
}

function setUpSearch(
  world: World,
  query: ModelCheckQuery,
  bounds: ModelCheckBounds,
  choices: readonly ModelChoice[],
): ParseResult<SearchSetup> {
  const problem = boundsProblem(bounds) ?? sizeProblem(world);
  if (problem !== null) return { ok: false, problem };
  try {
    const { downServers = [] } = query;
    for (const server of downServers) requireServer(world, server);
    const preparedWorld = prepareWorld(world, downServers);
    const resolvedQuery = resolveQuery(preparedWorld.world, query);
    const target = targetForQuery(preparedWorld.world, resolvedQuery.query, bounds);
    const space = new StateSpace(modelFromWorld(preparedWorld.world, bounds, target));
    const { run, state } = followScript(space, choices);
    if (run.length < choices.length)
      return { ok: false, problem: `Step ${run.length + 1} is not possible within these bounds.` };
    const assumptions = [...preparedWorld.assumptions, ...(target.assumptions ?? [])];
    return {
      ok: true,
      resolvedQuery,
      preparedWorld: { ...preparedWorld, assumptions },
      space,
      goal: target.goal,
      run,
      state,
    };
  } catch (error) {
    if (error instanceof UnsupportedQueryError) return { ok: false, problem: error.message };
    throw error;
  }
}
