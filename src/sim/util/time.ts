/** Time under the manual clock, where it does not pass by itself. */
import type { Micros } from '../state/types.ts';

/** What every choice takes: choices then stand apart on the timeline. */
export const MANUAL_STEP_TIME: Micros = 1000;
