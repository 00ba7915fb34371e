/** The engine benchmark inside a module worker: the place where the simulator runs in the product. */
import { compareEngines, measureEndurance } from './throughput.ts';
import { ENGINE_WORKLOADS } from '../harness/workloads.ts';

self.onmessage = () => {
  const comparisons = ENGINE_WORKLOADS.map(({ servers, simulatedSeconds, rounds }) =>
    compareEngines(servers, simulatedSeconds, rounds),
  );
  self.postMessage({ comparisons, endurance: measureEndurance(5) });
};
