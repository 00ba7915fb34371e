/** Checks in Node that revisiting a moment of a run shows the same state, and prints the result as one line of JSON. */
import { CONSISTENCY_WORKLOAD } from '../harness/workloads.ts';
import { checkConsistency } from './consistency.ts';

console.log(
  JSON.stringify(
    await checkConsistency(CONSISTENCY_WORKLOAD.servers, CONSISTENCY_WORKLOAD.events, CONSISTENCY_WORKLOAD.comparisons),
  ),
);
