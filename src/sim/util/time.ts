/** Fixed durations of simulated time. */
import type { Micros } from '../state/types.ts';

/** What every choice takes: choices then stand apart on the timeline. */
export const MANUAL_STEP_TIME: Micros = 1000;

/** One year: no run lasts longer. */
export const MAX_RUN_TIME: Micros = 365 * 24 * 3600 * 1_000_000;
