/** A page that is one file has no other to start a worker from: here the workers' texts are part of the page's. */
import Experiments from '../../workers/experiment/entry.ts?worker&inline';
import HistoryWorker from '../../workers/history-check/entry.ts?worker&inline';
import Searches from '../../workers/model-checker/entry.ts?worker&inline';
import Simulation from '../../workers/simulation/entry.ts?worker&inline';
import type { WorkerLike } from '../../workers/rpc/port.ts';

export const startSimulationWorker = (): WorkerLike => new Simulation();
export const startExperimentWorker = (): WorkerLike => new Experiments();
export const startModelCheckerWorker = (): WorkerLike => new Searches();
export const startHistoryWorker = (): WorkerLike => new HistoryWorker();
