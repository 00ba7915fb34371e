/** Moving through a long run in Node, through the worker's handler: prints its result as one line of JSON. */
import { createSimulationService } from '../../../workers/simulation/service.ts';
import { type NavigationTimes, measureNavigation } from './navigation.ts';
import { NAVIGATION_WORKLOADS } from '../harness/workloads.ts';

const done: NavigationTimes[] = [];
for (const { servers, events, times } of NAVIGATION_WORKLOADS)
  done.push(
    await measureNavigation(
      createSimulationService(() => performance.now()),
      servers,
      events,
      times,
    ),
  );
console.log(JSON.stringify(done));
