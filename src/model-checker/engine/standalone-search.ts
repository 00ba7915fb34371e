/** Runs a whole search in one call, without the simulator. Claims and tests use it. */
import { BreadthFirstSearch } from './breadth-first-search.ts';
import { type ScriptedStep, followWholeScript } from './scripted-steps.ts';
import { commitObserver, type CommitGhost } from './commit-ghost.ts';
import { StateSpace } from './state-space.ts';
import { createInitialCluster, initialOptions, type InitialCluster } from './initial-cluster.ts';
import type { ModelBounds, ModelCluster, SearchGoal, RaftModel, ModelStep } from './types.ts';

/** A goal to search for, with the starting point and the bounds of the search. */
export interface StandaloneQuery extends SearchGoal<CommitGhost> {
  readonly start: InitialCluster;
  /** Scripted steps that run before the search begins. */
  readonly setupSteps?: readonly ScriptedStep[];
  readonly bounds: ModelBounds;
  /** Whether the goal depends on server ids. Otherwise, states that differ only in server ids count as one. */
  readonly dependsOnServerIds?: boolean;
}

export interface StandaloneResult {
  /** A shortest run that reaches the goal, or null if there is none. */
  readonly run: readonly ModelStep<CommitGhost>[] | null;
  /** The number of distinct states that were seen. */
  readonly states: number;
}

export function runStandaloneSearch(query: StandaloneQuery): StandaloneResult {
  const space = new StateSpace(modelOf(query, clusterAfterScript(query)));
  const bfs = new BreadthFirstSearch(space, query, query.bounds.steps);
  const outcome = bfs.advance(Infinity);
  return { run: outcome?.kind === 'found' ? outcome.run : null, states: bfs.states };
}

/**
 * Returns the cluster after the query's scripted steps. The search's bounds don't limit those steps, except for
 * `flights`.
 */
export function clusterAfterScript({
  start,
  setupSteps: script = [],
  bounds: { flights: messagesInFlight = 0 },
}: StandaloneQuery): ModelCluster<CommitGhost> {
  const space = new StateSpace(
    modelOf({ start, bounds: { term: Infinity, flights: messagesInFlight } }, createInitialCluster(start)),
  );
  return space.cluster(followWholeScript(space, script).state);
}

function modelOf(
  { start, bounds, dependsOnServerIds, matchesStep, matchesEvent }: StandaloneQuery,
  { nodes, flights: messagesInFlight, ghost }: ModelCluster<CommitGhost>,
): RaftModel<CommitGhost> {
  const options = initialOptions(start);
  const recordsEntryCreators = start.unsafe !== undefined;
  return {
    options,
    bounds,
    nodes,
    flights: messagesInFlight,
    observer: commitObserver(ghost),
    namedServers: dependsOnServerIds ? options.voters : [],
    recordsEntryCreators,
    seesMessages: (matchesStep ?? matchesEvent) !== undefined,
  };
}
