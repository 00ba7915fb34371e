/** History is fetched and cached in tiles: time ranges of equal length. */
import type { Micros } from '../../../sim/state/types.ts';

export interface Tiling {
  /** The length of a tile. Tile i starts at i * length. */
  readonly length: Micros;
  readonly first: number;
  readonly last: number;
}

/** The tiles that cover a time range. There are none before the start of the run. */
export function tilesCovering(from: Micros, to: Micros, length: Micros): Tiling {
  const first = Math.max(0, Math.floor(from / length));
  return { length, first, last: Math.max(first, Math.floor(to / length)) };
}
