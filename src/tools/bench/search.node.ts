/** The search through all runs beside a packed model of the same protocol: prints its result as one line of JSON. */
import { Exploration } from '../../explorer/exploration.ts';
import { packedStates } from '../../explorer/packed-model.ts';
import { Space } from '../../explorer/space.ts';
import { newCluster } from '../../explorer/start.ts';
import { type Bounds, boundsFor, openSearch, type Question, SMALL_CLUSTER, worldAfter } from '../../questions/index.ts';
import { advanceTo, createWorld, defaultRun, type World } from '../../sim/index.ts';

export interface Timed {
  readonly states: number;
  /** Of the processor, the collector's threads included. */
  readonly seconds: number;
}

function timed(count: () => number): Timed {
  const began = process.cpuUsage();
  const states = count();
  const { user, system } = process.cpuUsage(began);
  return { states, seconds: (user + system) / 1e6 };
}

function statesOf(world: World, question: Question, bounds: Bounds): number {
  const opened = openSearch(world, question, bounds);
  if (!opened.ok) throw new Error(opened.problem);
  const { states, ending } = opened.search.advance(Infinity);
  if (ending?.kind !== 'none') throw new Error(`The search has ended as ${ending?.kind}.`);
  return states;
}

const complete = timed(() => statesOf(worldAfter(SMALL_CLUSTER.run), SMALL_CLUSTER.question, SMALL_CLUSTER.bounds));
const peakBytes = process.resourceUsage().maxRSS * 1024;

const five = timed(() => {
  const world = createWorld(defaultRun(1));
  advanceTo(world, 1_000_000);
  const question: Question = { kind: 'committedLost' };
  return statesOf(world, question, boundsFor(world, question));
});

const bounds = { term: 4, entries: 2, flights: 0 };
const real = timed(() => {
  const exploration = new Exploration(new Space(newCluster({ servers: 3, fastBacktrack: false }, bounds)), {});
  exploration.advance(Infinity);
  return exploration.states;
});
const packed = timed(() => packedStates(bounds).length);

console.log(JSON.stringify({ real, packed, five, complete, peakBytes }));
