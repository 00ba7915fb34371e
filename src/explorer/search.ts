/** A whole search in one call, from a start that is written down: for claims and tests. */
import { Exploration } from './exploration.ts';
import { type Cue, followAll } from './follow.ts';
import { knowing, type Known } from './known.ts';
import { Space } from './space.ts';
import { clusterOf, optionsOf, type Start } from './start.ts';
import type { Bounds, Cluster, Goal, Model, Taken } from './types.ts';

/** A question about all runs that begin in one way. */
export interface Question extends Goal<Known> {
  readonly start: Start;
  /** What has happened already when the search begins. */
  readonly after?: readonly Cue[];
  readonly bounds: Bounds;
  /** Whether it matters which server is which. Where it does not, one run stands for all that differ in names alone. */
  readonly named?: boolean;
}

export interface Found {
  /** A shortest run that ends in what was sought; null where there is none. */
  readonly run: readonly Taken<Known>[] | null;
  /** How many different clusters were seen. */
  readonly states: number;
}

export function search(question: Question): Found {
  const space = new Space(modelOf(question, beginningOf(question)));
  const exploration = new Exploration(space, question, question.bounds.steps);
  const outcome = exploration.advance(Infinity);
  return { run: outcome?.kind === 'found' ? outcome.run : null, states: exploration.states };
}

/** The cluster after what has happened already. No bound holds for that. */
export function beginningOf({ start, after = [], bounds: { flights = 0 } }: Question): Cluster<Known> {
  const space = new Space(modelOf({ start, bounds: { term: Infinity, flights } }, clusterOf(start)));
  return space.cluster(followAll(space, after).state);
}

function modelOf(
  { start, bounds, named, is, happens }: Question,
  { nodes, flights, ghost }: Cluster<Known>,
): Model<Known> {
  const options = optionsOf(start);
  const signsEntries = start.unsafe !== undefined;
  return {
    options,
    bounds,
    nodes,
    flights,
    observer: knowing(ghost),
    named: named ? options.voters : [],
    signsEntries,
    seesMessages: (is ?? happens) !== undefined,
  };
}
