/** Measures the simulator's message throughput in a Web Worker, which is where the app runs the simulator. */
import { compareEngines, measureSlowdownOverTime } from './throughput.ts';
import { ENGINE_WORKLOADS, SLOWDOWN_SERVER_COUNT } from '../harness/workloads.ts';

self.onmessage = () => {
  const comparisons = ENGINE_WORKLOADS.map(({ servers, simulatedSeconds, rounds }) =>
    compareEngines(servers, simulatedSeconds, rounds),
  );
  self.postMessage({ comparisons, slowdown: measureSlowdownOverTime(SLOWDOWN_SERVER_COUNT) });
};
