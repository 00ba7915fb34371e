/** Starts the first simulation worker before the app's code runs, so that both load in parallel. */
import type { WorkerLike } from '../../workers/rpc/port.ts';
import { startSimulationWorker } from './workers.ts';

let prestarted: WorkerLike | null = null;

export function prestartSimulationWorker(): void {
  prestarted = startSimulationWorker();
  // Discard a worker that fails early. The store then starts another one and handles its error.
  prestarted.addEventListener('error', () => (prestarted = null));
}

export function takeSimulationWorker(): WorkerLike {
  const worker = prestarted ?? startSimulationWorker();
  prestarted = null;
  return worker;
}
