/** Measures the speed that the machine really reaches. */
import type { Micros } from '../../../sim/state/types.ts';

export interface Speedometer {
  /** Simulated time drawn at a moment of wall time; the answer is the speed of the last whole window, null before one. */
  read(playhead: Micros, wall: number): number | null;
  reset(): void;
}

/** Wall milliseconds over which the speed is measured. */
const WINDOW = 700;

export function createSpeedometer(): Speedometer {
  let from: { readonly playhead: Micros; readonly wall: number } | null = null;
  let speed: number | null = null;
  return {
    read(playhead, wall) {
      from ??= { playhead, wall };
      if (wall - from.wall >= WINDOW) {
        speed = (playhead - from.playhead) / 1000 / (wall - from.wall);
        from = { playhead, wall };
      }
      return speed;
    },
    reset() {
      from = null;
      speed = null;
    },
  };
}
