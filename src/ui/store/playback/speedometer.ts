/** Measures the speed that the machine really reaches. */
import type { Micros } from '../../../sim/state/types.ts';

export interface Speedometer {
  /**
   * Records the playhead at a real time. Returns the speed over the last complete window, or null before the first.
   */
  read(playhead: Micros, realTime: number): number | null;
  reset(): void;
}

/** The real time over which the speed is measured. */
const WINDOW_MS = 700;

export function createSpeedometer(): Speedometer {
  let from: { readonly playhead: Micros; readonly realTime: number } | null = null;
  let speed: number | null = null;
  return {
    read(playhead, realTime) {
      from ??= { playhead, realTime };
      if (realTime - from.realTime >= WINDOW_MS) {
        speed = (playhead - from.playhead) / 1000 / (realTime - from.realTime);
        from = { playhead, realTime };
      }
      return speed;
    },
    reset() {
      from = null;
      speed = null;
    },
  };
}
