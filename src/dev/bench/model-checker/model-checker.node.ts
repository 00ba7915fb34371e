/**
 * Compares the model checker with an independent model of Raft that packs each state into bits, and prints one line of
 * JSON.
 */
import { BreadthFirstSearch } from '../../../model-checker/engine/search/breadth-first-search.ts';
import { Expander } from '../../../model-checker/engine/search/expander.ts';
import { referenceStates } from '../../../model-checker/engine/testing/reference-model.ts';
import { StateSpace } from '../../../model-checker/engine/state-space.ts';
import { createModelWithoutGhostState } from '../../../model-checker/engine/initial-cluster.ts';
import {
  type ModelCheckBounds,
  defaultBoundsFor,
  startModelCheck,
  type ModelCheckQuery,
} from '../../../model-checker/index.ts';
import { advanceTo, createWorld, defaultRun, type World } from '../../../sim/index.ts';

export interface ModelCheckerTiming {
  readonly states: number;
  readonly seconds: number;
}

/** Measures CPU time, including the garbage collector's threads. */
function timeSearch(countStates: () => number): ModelCheckerTiming {
  const startUsage = process.cpuUsage();
  const states = countStates();
  const { user, system } = process.cpuUsage(startUsage);
  return { states, seconds: (user + system) / 1e6 };
}

function countExploredStates(world: World, query: ModelCheckQuery, bounds: ModelCheckBounds): number {
  const startResult = startModelCheck(world, query, bounds);
  if (!startResult.ok) throw new Error(startResult.problem);
  const { stateCount, result } = startResult.search.advance(Infinity);
  if (result?.kind !== 'none')
    throw new Error(`Expected the search to find nothing, but its result is “${result?.kind}”.`);
  return stateCount;
}

const fiveServerTiming = timeSearch(() => {
  const world = createWorld(defaultRun(1));
  advanceTo(world, 1_000_000);
  const query: ModelCheckQuery = { kind: 'committedEntryLost' };
  return countExploredStates(world, query, defaultBoundsFor(world, query));
});

// `term` is the highest term in which a server may start an election.
const bounds = { term: 4, maxLogLength: 2, messagesInFlight: 0 };
const smallModelTiming = timeSearch(() => {
  // The expander generates the successors of a state. This search only counts states, and checks no property.
  const expander = new Expander(
    new StateSpace(createModelWithoutGhostState({ servers: 3, fastBacktrack: false }, bounds)),
    {},
  );
  const search = new BreadthFirstSearch(expander.root);
  search.advance(expander);
  return search.stateCount;
});
const referenceTiming = timeSearch(() => referenceStates(bounds).length);

console.log(JSON.stringify({ smallModelTiming, referenceTiming, fiveServerTiming }));
