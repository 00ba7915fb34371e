/**
 * Moving through a run of a million events in which servers crash, the network parts and clients write: what the page
 * asks, and how long it waits for the frame. In Node, in a worker, and from the page through the worker's channel.
 */
import { EventMark } from '../../../sim/index.ts';
import { SECOND } from '../../../sim/util/time.ts';
import type { SimulationCall, SimulationRequest, MoveApi } from '../../../workers/simulation/protocol.ts';
import { frameOf, BENCH_VIEWPORT } from './requests.ts';
import { createBenchRandom, createFaultyRun } from './faulty-run.ts';

export interface LatencyPercentiles {
  readonly p50: number;
  readonly p95: number;
  readonly max: number;
}

/** Wall times in milliseconds from the request to its answer. */
export interface NavigationTimes {
  readonly servers: number;
  readonly events: number;
  readonly seek: LatencyPercentiles;
  /** By time, near to where one is, as when dragging. */
  readonly drag: LatencyPercentiles;
  readonly stepBack: LatencyPercentiles;
  readonly find: LatencyPercentiles;
  readonly timeline: LatencyPercentiles;
}

/** Longer than any run of a million events here, in simulated time; a run may have 100,000 commands. */
const LONG = 9500 * SECOND;
/** Wall milliseconds after which the run is asked on; it overshoots by what happens in the last of them. */
const SLICE = 40;

export async function measureNavigation(
  request: SimulationCall<null>,
  servers: number,
  events: number,
  times: number,
): Promise<NavigationTimes> {
  frameOf(await request({ type: 'openRun', run: createFaultyRun(servers, LONG), at: 0 }));
  const go = { type: 'advance', to: LONG, budgetMs: SLICE, stopOnKey: false, view: BENCH_VIEWPORT } as const;
  let now = frameOf(await request(go));
  while (now.end.events < events) now = frameOf(await request(go));
  const { end } = now;
  const die = createBenchRandom();

  const look = async (move: SimulationRequest<keyof MoveApi>) => {
    now = frameOf(await request(move));
  };
  const anywhere = () =>
    look({ type: 'seek', to: { kind: 'after', event: die(end.events - 1) }, view: BENCH_VIEWPORT });
  const drag = () => {
    const near = now.now + die(4 * SECOND) - 2 * SECOND;
    const at = near < 0 || near > end.now ? die(end.now) : near;
    return look({ type: 'seek', to: { kind: 'time', at }, view: BENCH_VIEWPORT });
  };
  const find = () =>
    look({
      type: 'findEvent',
      goal: { kind: 'marks', marks: EventMark.role },
      direction: -1,
      begins: true,
      until: end.now,
      budgetMs: 1000,
      view: BENCH_VIEWPORT,
    });
  const timeline = () =>
    request({ type: 'getTimeline', query: { from: 0, to: end.now, maxMessages: 200, maxEvents: 0 } });
  return {
    servers,
    events: end.events,
    seek: await timed(times, anywhere),
    drag: await timed(times, drag),
    stepBack: await timed(times, () => look({ type: 'stepBack', view: BENCH_VIEWPORT }), anywhere),
    find: await timed(times / 10, find, anywhere),
    timeline: await timed(100, timeline),
  };
}

/** `before` is done each time without being timed. */
async function timed(
  times: number,
  work: () => unknown,
  before: () => unknown = () => undefined,
): Promise<LatencyPercentiles> {
  const taken: number[] = [];
  for (let i = 0; i < times; i++) {
    await before();
    const start = performance.now();
    await work();
    taken.push(performance.now() - start);
  }
  taken.sort((a, b) => a - b);
  const at = (share: number) => taken[Math.min(taken.length - 1, Math.floor(taken.length * share))]!;
  return { p50: at(0.5), p95: at(0.95), max: taken[taken.length - 1]! };
}
