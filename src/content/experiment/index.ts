/**
 * The settings of the experiments, which repeat measurements of the Raft paper in the simulator. Their simulation code
 * is in `trial-runners.ts`, which only the worker loads.
 */
import { TIMEOUT_RANGES } from './random-timeouts/settings.ts';
import type { Experiment } from './types.ts';

export type * from './types.ts';

export const RANDOM_TIMEOUTS_EXPERIMENT = {
  id: 'random-timeouts',
  settings: TIMEOUT_RANGES,
} as const satisfies Experiment;

export const EXPERIMENTS: readonly Experiment[] = [RANDOM_TIMEOUTS_EXPERIMENT];
