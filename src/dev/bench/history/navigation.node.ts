/**
 * Times seeking and stepping in a long run in Node, against the worker's request handler, and prints one line of JSON.
 */
import { createSimulationService } from '../../../workers/simulation/service.ts';
import { type NavigationTimes, measureNavigation } from './navigation.ts';
import { NAVIGATION_WORKLOADS } from '../harness/workloads.ts';

const results: NavigationTimes[] = [];
for (const { servers, events, repetitions } of NAVIGATION_WORKLOADS)
  results.push(
    await measureNavigation(
      createSimulationService(() => performance.now()),
      servers,
      events,
      repetitions,
    ),
  );
console.log(JSON.stringify(results));
