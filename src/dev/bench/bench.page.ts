/** Starts the benchmarks' workers when asked and hands their answers to whoever drives the page. */
import { connectWorker } from '../../workers/rpc/client.ts';
import type { SimulationApi, SimulationErrorKind } from '../../workers/simulation/protocol.ts';
import { type NavigationTimes, measureNavigation } from './history/navigation.ts';
import { CHANNEL_WORKLOADS, MEMORY_RUN_HOURS } from './harness/workloads.ts';
import { simulateHours, type LongSession } from './history/memory.ts';

declare global {
  interface Window {
    runEngineBenchmark(): Promise<unknown>;
    runLinearizabilityBenchmark(): Promise<unknown>;
    runHistoryBenchmark(): Promise<unknown>;
    /** The same, asked from the page: with the channel and its structured cloning. */
    runChannelBenchmark(): Promise<readonly NavigationTimes[]>;
    /** Simulates on the page, where the heap can be measured. */
    simulateLongRun(): void;
    longSession?: LongSession;
  }
}

function answerOf(worker: Worker): Promise<unknown> {
  return new Promise((resolve, reject) => {
    worker.onmessage = (event) => resolve(event.data);
    worker.onerror = (event) => reject(new Error(event.message));
    worker.postMessage('run');
  });
}

window.runEngineBenchmark = () =>
  answerOf(new Worker(new URL('./engine/engine.worker.ts', import.meta.url), { type: 'module' }));
window.runLinearizabilityBenchmark = () =>
  answerOf(new Worker(new URL('./linearizability/linearizability.worker.ts', import.meta.url), { type: 'module' }));
window.runHistoryBenchmark = () =>
  answerOf(new Worker(new URL('./history/navigation.worker.ts', import.meta.url), { type: 'module' }));
window.runChannelBenchmark = async () => {
  const done: NavigationTimes[] = [];
  for (const { servers, events, times } of CHANNEL_WORKLOADS) {
    const worker = new Worker(new URL('../../workers/simulation/entry.ts', import.meta.url), { type: 'module' });
    const client = connectWorker<SimulationApi, SimulationErrorKind>(worker);
    done.push(await measureNavigation(client.request, servers, events, times));
    client.close();
  }
  return done;
};
window.simulateLongRun = () => {
  window.longSession = simulateHours(5, MEMORY_RUN_HOURS);
};
