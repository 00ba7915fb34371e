/** A whole search in one call, from a start that is written down: for claims and tests. */
import { BreadthFirstSearch } from './breadth-first-search.ts';
import { type ScriptedStep, followWholeScript } from './scripted-steps.ts';
import { commitObserver, type CommitGhost } from './commit-ghost.ts';
import { StateSpace } from './state-space.ts';
import { createInitialCluster, initialOptions, type InitialCluster } from './initial-cluster.ts';
import type { ModelBounds, ModelCluster, SearchGoal, RaftModel, ModelStep } from './types.ts';

/** A question about all runs that begin in one way. */
export interface StandaloneQuery extends SearchGoal<CommitGhost> {
  readonly start: InitialCluster;
  /** What has happened already when the search begins. */
  readonly after?: readonly ScriptedStep[];
  readonly bounds: ModelBounds;
  /** Whether it matters which server is which. Where it does not, one run stands for all that differ in names alone. */
  readonly named?: boolean;
}

export interface StandaloneResult {
  /** A shortest run that ends in what was sought; null where there is none. */
  readonly run: readonly ModelStep<CommitGhost>[] | null;
  /** How many different clusters were seen. */
  readonly states: number;
}

export function runStandaloneSearch(query: StandaloneQuery): StandaloneResult {
  const space = new StateSpace(modelOf(query, clusterAfterScript(query)));
  const bfs = new BreadthFirstSearch(space, query, query.bounds.steps);
  const outcome = bfs.advance(Infinity);
  return { run: outcome?.kind === 'found' ? outcome.run : null, states: bfs.states };
}

/** The cluster after what has happened already. No bound holds for that. */
export function clusterAfterScript({
  start,
  after = [],
  bounds: { flights = 0 },
}: StandaloneQuery): ModelCluster<CommitGhost> {
  const space = new StateSpace(modelOf({ start, bounds: { term: Infinity, flights } }, createInitialCluster(start)));
  return space.cluster(followWholeScript(space, after).state);
}

function modelOf(
  { start, bounds, named, matchesStep, matchesEvent }: StandaloneQuery,
  { nodes, flights, ghost }: ModelCluster<CommitGhost>,
): RaftModel<CommitGhost> {
  const options = initialOptions(start);
  const signsEntries = start.unsafe !== undefined;
  return {
    options,
    bounds,
    nodes,
    flights,
    observer: commitObserver(ghost),
    named: named ? options.voters : [],
    signsEntries,
    seesMessages: (matchesStep ?? matchesEvent) !== undefined,
  };
}
