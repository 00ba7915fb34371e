/** The experiment's store. Only the experiment page imports it, which keeps it out of the first download. */
import { randomTimeouts } from '../../../content/experiment/index.ts';
import { createExperimentStore } from './experiment.ts';
import { startExperimentWorker } from '../workers.ts';

export type * from './experiment.ts';
export * from './results.ts';

/** The choices for the number of trials per setting. */
export const TRIAL_COUNTS = [100, 1000] as const;

export const { useExperiment, experimentActions } = createExperimentStore(
  randomTimeouts,
  startExperimentWorker,
  TRIAL_COUNTS[1],
);
