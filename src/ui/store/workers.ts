/** Starts the app's Web Workers, each from its own file. */
import type { WorkerLike } from '../../workers/rpc/port.ts';

export const startSimulationWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/simulation/entry.ts', import.meta.url), { type: 'module' });

/** An experiment times many random runs. It has its own worker, so terminating it doesn't affect the simulation. */
export const startExperimentWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/experiment/entry.ts', import.meta.url), { type: 'module' });

export const startModelCheckerWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/model-checker/entry.ts', import.meta.url), { type: 'module' });

export const startHistoryCheckWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/history-check/entry.ts', import.meta.url), { type: 'module' });

export const startLogViewerWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/log-viewer/entry.ts', import.meta.url), { type: 'module' });

export const startGradingWorker = (): WorkerLike =>
  new Worker(new URL('../../workers/grading/entry.ts', import.meta.url), { type: 'module' });
