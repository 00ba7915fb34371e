/**
 * Whether what one comes back to is what was first seen: a run of a million events with crashes and partitions is lived
 * through, many short stretches of it event by event; then the page seeks, steps, steps back, acts in the past, takes
 * back, does again, changes branches, and each keyframe is compared with the one that was first seen at its place.
 */
import type { BranchId, Moment } from '../../../history/index.ts';
import { SECOND } from '../../../sim/util/time.ts';
import type { MoveRequest } from '../../../workers/simulation/protocol.ts';
import { createSimulationService } from '../../../workers/simulation/service.ts';
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import { frameOf, UNLIMITED_BUDGET_MS, BENCH_VIEWPORT } from './requests.ts';
import { createBenchRandom, createFaultyRun } from './faulty-run.ts';
import { CommandTracker, hashKeyframe } from './frame-hash.ts';

export interface ConsistencyResult {
  readonly events: number;
  readonly moves: number;
  /** Keyframes at places that had been seen before. */
  readonly compared: number;
  readonly mismatches: number;
  readonly branches: number;
}

/** Seen event by event: so many stretches of so many events. */
const STRETCHES = 400;
const LENGTH = 25;
const LONG = 9500 * SECOND;

/** Moves until it has come back so many times to a place that had been seen. */
export async function checkConsistency(
  servers: number,
  events: number,
  comparisons: number,
): Promise<ConsistencyResult> {
  // Wall time stands still, so every answer is the same each time.
  const handle = createSimulationService(() => 0);
  const die = createBenchRandom();
  const line = new CommandTracker();
  const seen = new Map<string, number>();
  const places: Moment[] = [];
  let [compared, mismatches] = [0, 0];
  let branches: readonly BranchId[] = [1];

  const hear = (frame: Frame): Frame => {
    line.hear(frame);
    branches = frame.branches?.map(({ id }) => id) ?? branches;
    return frame;
  };
  /** Null where it could not be done: nothing to undo, nothing before. */
  const request = async (move: MoveRequest): Promise<Frame | null> => {
    const reply = await handle({ ...move, view: BENCH_VIEWPORT });
    return reply.ok ? hear(reply.value) : null;
  };
  /** The whole picture of where we stand: from anywhere else, back to here. */
  const whole = async (frame: Frame): Promise<Frame> => {
    if (frame.keyframe) return frame;
    const { events, now } = frame;
    await request({ type: 'seek', to: events === 0 ? { kind: 'end' } : { kind: 'start' } });
    return (await request({ type: 'seek', to: { kind: 'moment', moment: { events, now } } }))!;
  };
  const see = async (frame: Frame): Promise<void> => {
    const keyframe = await whole(frame);
    const place = line.placeOf(keyframe);
    const picture = hashKeyframe(keyframe);
    const before = seen.get(place);
    if (before === undefined) seen.set(place, picture);
    else {
      compared++;
      if (before !== picture) mismatches++;
    }
  };

  hear(frameOf(await handle({ type: 'openRun', run: createFaultyRun(servers, LONG), at: 0 })));
  const perSecond = await eventsPerSecond(request);
  let frame = (await request({ type: 'seek', to: { kind: 'end' } }))!;
  for (let stretch = 1; frame.events < events; stretch++) {
    const to = Math.round(((stretch * events) / STRETCHES / perSecond) * SECOND);
    frame = (await request({
      type: 'advance',
      to: Math.max(to, frame.now),
      budgetMs: UNLIMITED_BUDGET_MS,
      stopOnKey: false,
    }))!;
    for (let i = 0; i < LENGTH; i++) {
      frame = (await request({ type: 'step' }))!;
      places.push({ events: frame.events, now: frame.now });
      await see(frame);
    }
  }
  const lived = frame.end.events;

  compared = 0;
  let most = 1;
  let moves = 0;
  for (; compared < comparisons; moves++) {
    const moved = await move();
    if (moved !== null) await see(moved);
    most = Math.max(most, branches.length);
  }
  return { events: lived, moves, compared, mismatches, branches: most };

  /** One of all the ways through time, most often to a place that was seen. */
  async function move(): Promise<Frame | null> {
    const place = places[die(places.length - 1)]!;
    switch (die(19)) {
      case 0:
        return request({ type: 'undo' });
      case 1:
        return request({ type: 'redo' });
      case 2:
        return request({ type: 'changeBranch', change: { op: 'show', branch: branches[die(branches.length - 1)]! } });
      case 3: {
        if (die(3) > 0) return null;
        const server = 1 + die(servers - 1);
        return request({ type: 'runCommand', name: die(1) === 0 ? 'crash' : 'timeout', args: { server } });
      }
      case 4:
      case 5:
      case 6:
        return request({ type: 'step' });
      case 7:
      case 8:
      case 9:
      case 10:
        return request({ type: 'stepBack' });
      case 11:
      case 12:
        return request({ type: 'seek', to: { kind: 'time', at: place.now } });
      case 13:
        return request({ type: 'seek', to: { kind: 'before', event: place.events } });
      case 14:
        return request({ type: 'seek', to: { kind: 'end' } });
      default:
        return request({ type: 'seek', to: { kind: 'moment', moment: place } });
    }
  }
}

/** How much happens in this life, to spread what is looked at over all of it. */
async function eventsPerSecond(request: (move: MoveRequest) => Promise<Frame | null>): Promise<number> {
  const frame = (await request({
    type: 'advance',
    to: 100 * SECOND,
    budgetMs: UNLIMITED_BUDGET_MS,
    stopOnKey: false,
  }))!;
  return frame.events / 100;
}
