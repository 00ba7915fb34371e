/** The experiment of this page. Only its view imports it, so that the first picture has nothing of it. */
import { randomTimeouts } from '../../../content/experiment/index.ts';
import { createExperimentStore } from './experiment.ts';
import { startExperimentWorker } from '../workers.ts';

export type * from './experiment.ts';
export * from './results.ts';

/** How often each setting may be tried. */
export const TRIAL_COUNTS = [100, 1000] as const;

export const { useExperiment, experimentActions } = createExperimentStore(
  randomTimeouts,
  startExperimentWorker,
  TRIAL_COUNTS[1],
);
