/** The simulation's first worker may be started before the page itself is run, so that both get ready side by side. */
import type { WorkerLike } from '../../workers/rpc/port.ts';
import { startSimulationWorker } from './workers.ts';

let ready: WorkerLike | null = null;

export function prestartSimulationWorker(): void {
  ready = startSimulationWorker();
  // Whoever asks for it then starts another one, and hears what is wrong with that.
  ready.addEventListener('error', () => (ready = null));
}

export function takeSimulationWorker(): WorkerLike {
  const worker = ready ?? startSimulationWorker();
  ready = null;
  return worker;
}
