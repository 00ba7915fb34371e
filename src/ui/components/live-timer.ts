import type { Micros } from '../../sim/state/types.ts';
import { live } from '../store/index.ts';

/** Reads a server's timer from the latest frame. Both times are NaN if the timer isn't running. */
export function liveTimerOf(server: number): { readonly setAt: Micros; readonly deadline: Micros } {
  const position = 2 * (server - 1);
  return { setAt: live.timers[position] ?? Number.NaN, deadline: live.timers[position + 1] ?? Number.NaN };
}
