/** The benchmark page. It exposes functions that Playwright calls to run each benchmark in a worker. */
import type { ModelCheckerApi } from '../../workers/model-checker/protocol.ts';
import { connectWorker } from '../../workers/rpc/client.ts';
import type { SimulationApi, SimulationErrorKind } from '../../workers/simulation/protocol.ts';
import { type NavigationTimes, measureNavigation } from './history/navigation.ts';
import { PAGE_TO_WORKER_WORKLOADS, MEMORY_RUN_HOURS } from './harness/workloads.ts';
import { simulateHours, type LongSession } from './history/memory.ts';
import type { ModelCheckerTiming } from './model-checker/model-checker.node.ts';

declare global {
  interface Window {
    runEngineBenchmark(): Promise<unknown>;
    runLinearizabilityBenchmark(): Promise<unknown>;
    /** Times seeking and stepping in the recorded history of a long run. */
    runHistoryBenchmark(): Promise<unknown>;
    runModelCheckerBenchmark(): Promise<ModelCheckerTiming>;
    /** Runs the history benchmark from the page, so the times include messaging and structured cloning. */
    runPageToWorkerBenchmark(): Promise<readonly NavigationTimes[]>;
    /** Simulates a long run on the main thread, where the heap size can be measured. */
    simulateLongRun(): void;
    longSession?: LongSession;
  }
}

const LONG_RUN_SERVER_COUNT = 5;

function runWorker(worker: Worker): Promise<unknown> {
  return new Promise((resolve, reject) => {
    worker.onmessage = (event) => resolve(event.data);
    worker.onerror = (event) => reject(new Error(event.message));
    worker.postMessage('run');
  });
}

window.runEngineBenchmark = () =>
  runWorker(new Worker(new URL('./engine/engine.worker.ts', import.meta.url), { type: 'module' }));
window.runLinearizabilityBenchmark = () =>
  runWorker(new Worker(new URL('./linearizability/linearizability.worker.ts', import.meta.url), { type: 'module' }));
window.runHistoryBenchmark = () =>
  runWorker(new Worker(new URL('./history/navigation.worker.ts', import.meta.url), { type: 'module' }));
window.runPageToWorkerBenchmark = async () => {
  const results: NavigationTimes[] = [];
  for (const { servers, events, repetitions } of PAGE_TO_WORKER_WORKLOADS) {
    const worker = new Worker(new URL('../../workers/simulation/entry.ts', import.meta.url), { type: 'module' });
    const client = connectWorker<SimulationApi, SimulationErrorKind>(worker);
    results.push(await measureNavigation(client.request, servers, events, repetitions));
    client.close();
  }
  return results;
};
window.runModelCheckerBenchmark = async () => {
  const worker = new Worker(new URL('../../workers/model-checker/entry.ts', import.meta.url), { type: 'module' });
  const { request } = connectWorker<ModelCheckerApi>(worker);
  const start = { kind: 'smallCluster' } as const;
  // The worker proposes its default property to check (`question`), and the limits of the search.
  const { question, bounds } = (await request({ type: 'proposeCheck', start, question: null }))!.value!;
  const startedAt = performance.now();
  await request({ type: 'startCheck', start, question, bounds });
  for (;;) {
    const { progress } = (await request({ type: 'continueCheck', budgetMs: 500 }))!.value!;
    if (progress.result !== null)
      return { states: progress.stateCount, seconds: (performance.now() - startedAt) / 1000 };
  }
};
window.simulateLongRun = () => {
  window.longSession = simulateHours(LONG_RUN_SERVER_COUNT, MEMORY_RUN_HOURS);
};
