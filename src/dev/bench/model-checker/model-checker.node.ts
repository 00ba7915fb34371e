/** The search through all runs beside a packed model of the same protocol: prints its result as one line of JSON. */
import { BreadthFirstSearch } from '../../../model-checker/engine/breadth-first-search.ts';
import { referenceStates } from '../../../model-checker/engine/testing/reference-model.ts';
import { StateSpace } from '../../../model-checker/engine/state-space.ts';
import { createPlainModel } from '../../../model-checker/engine/initial-cluster.ts';
import {
  type ModelCheckBounds,
  defaultBoundsFor,
  startModelCheck,
  type ModelCheckQuery,
  SMALL_CLUSTER_PROBLEM,
  worldAfter,
} from '../../../model-checker/index.ts';
import { advanceTo, createWorld, defaultRun, type World } from '../../../sim/index.ts';

export interface ModelCheckerTiming {
  readonly states: number;
  /** Of the processor, the collector's threads included. */
  readonly seconds: number;
}

function timed(count: () => number): ModelCheckerTiming {
  const began = process.cpuUsage();
  const states = count();
  const { user, system } = process.cpuUsage(began);
  return { states, seconds: (user + system) / 1e6 };
}

function statesOf(world: World, question: ModelCheckQuery, bounds: ModelCheckBounds): number {
  const opened = startModelCheck(world, question, bounds);
  if (!opened.ok) throw new Error(opened.problem);
  const { states, result } = opened.search.advance(Infinity);
  if (result?.kind !== 'none') throw new Error(`The search has ended as ${result?.kind}.`);
  return states;
}

const complete = timed(() =>
  statesOf(worldAfter(SMALL_CLUSTER_PROBLEM.run), SMALL_CLUSTER_PROBLEM.query, SMALL_CLUSTER_PROBLEM.bounds),
);
const peakBytes = process.resourceUsage().maxRSS * 1024;

const five = timed(() => {
  const world = createWorld(defaultRun(1));
  advanceTo(world, 1_000_000);
  const question: ModelCheckQuery = { kind: 'committedLost' };
  return statesOf(world, question, defaultBoundsFor(world, question));
});

const bounds = { term: 4, entries: 2, flights: 0 };
const real = timed(() => {
  const exploration = new BreadthFirstSearch(
    new StateSpace(createPlainModel({ servers: 3, fastBacktrack: false }, bounds)),
    {},
  );
  exploration.advance(Infinity);
  return exploration.states;
});
const packed = timed(() => referenceStates(bounds).length);

console.log(JSON.stringify({ real, packed, five, complete, peakBytes }));
