/** Runs the history consistency check in Node and prints its result as one line of JSON. */
import { CONSISTENCY_WORKLOAD } from '../harness/workloads.ts';
import { checkConsistency } from './consistency.ts';

console.log(
  JSON.stringify(
    await checkConsistency(CONSISTENCY_WORKLOAD.servers, CONSISTENCY_WORKLOAD.events, CONSISTENCY_WORKLOAD.comparisons),
  ),
);
