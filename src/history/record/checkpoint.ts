/** Worlds of the past to replay from. */
import type { World } from '../../sim/state/world.ts';

export interface Checkpoint {
  /** The world before the event with the id `world.events`. Never stepped itself, only forked; without commands. */
  readonly world: World;
  /** Proves that a replay has come to the same state. */
  readonly hash: number;
}

/** About what one world keeps for itself, in bytes: measured with 5 and with 51 servers. */
const BYTES_PER_WORLD = 3_000;
const BYTES_PER_SERVER = 1_500;
const BYTES_PER_LINK = 5;
const MAX_BYTES = 64_000_000;
/** Of small clusters two million events are no more than an interval away from one. */
const MAX_CHECKPOINTS = 2000;
/** In events. Nothing is gained by more: the older half is then a few checkpoints. */
const LARGEST_GAP = 1e9;

/**
 * The list, or when it has grown too large, the list with its older half further apart, but evenly: a moment of long ago
 * is then found as quickly wherever it lies. One that stands by itself, behind an event that takes long, stays.
 */
export function thinCheckpoints(checkpoints: Checkpoint[], interval: number): Checkpoint[] {
  const most = maxCheckpoints(checkpoints);
  if (checkpoints.length <= most) return checkpoints;
  const half = checkpoints.length >> 1;
  let kept = checkpoints;
  for (let apart = 2 * interval; 4 * kept.length > 3 * most && apart <= LARGEST_GAP; apart *= 2) {
    kept = checkpoints.filter(
      ({ world: { events } }, i) => i >= half || events % interval !== 0 || events % apart === 0,
    );
  }
  return kept;
}

/** Lines that share a past share their checkpoints. Together they may keep twice as many as one alone. */
export function thinSharedCheckpoints(
  lines: readonly { checkpoints: Checkpoint[]; readonly segmentSize: number }[],
): void {
  const [first] = lines;
  if (first === undefined) return;
  const most = 2 * maxCheckpoints(first.checkpoints);
  const count = () => new Set(lines.flatMap(({ checkpoints }) => checkpoints)).size;
  // Every line keeps the same ones of what it shares; the start is always among them.
  for (let apart = 2 * first.segmentSize; count() > most; apart *= 2) {
    for (const line of lines) line.checkpoints = line.checkpoints.filter(({ world }) => world.events % apart === 0);
  }
}

function maxCheckpoints(checkpoints: readonly Checkpoint[]): number {
  const servers = checkpoints.at(-1)!.world.nodes.length;
  const each = BYTES_PER_WORLD + BYTES_PER_SERVER * servers + BYTES_PER_LINK * (servers + 1) * (servers + 1);
  return Math.min(MAX_CHECKPOINTS, Math.floor(MAX_BYTES / each));
}
