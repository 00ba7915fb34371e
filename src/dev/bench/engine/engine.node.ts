/** Measures the simulator's message throughput in Node, and prints the result as one line of JSON. */
import { compareEngines, measureSlowdownOverTime } from './throughput.ts';
import { ENGINE_WORKLOADS, SLOWDOWN_SERVER_COUNT } from '../harness/workloads.ts';

const comparisons = ENGINE_WORKLOADS.map(({ servers, simulatedSeconds, rounds }) =>
  compareEngines(servers, simulatedSeconds, rounds),
);
console.log(JSON.stringify({ comparisons, slowdown: measureSlowdownOverTime(SLOWDOWN_SERVER_COUNT) }));
