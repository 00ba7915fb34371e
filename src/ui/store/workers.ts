/** The workers of the page, each out of a file of its own beside it. */
import type { WorkerLike } from '../../workers/rpc/port.ts';

export const startSimulationWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/simulation/entry.ts', import.meta.url), { type: 'module' });

/** It is stopped by ending it, and the run's own is not disturbed. */
export const startExperimentWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/experiment/entry.ts', import.meta.url), { type: 'module' });

export const startModelCheckerWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/model-checker/entry.ts', import.meta.url), { type: 'module' });

export const startHistoryWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/history-check/entry.ts', import.meta.url), { type: 'module' });
