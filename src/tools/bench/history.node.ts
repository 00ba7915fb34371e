/** Moving through a long run in Node, through the worker's handler: prints its result as one line of JSON. */
import { createSimulationService } from '../../worker/handler.ts';
import { type NavigationTimes, measureNavigation } from './history.ts';
import { NAVIGATION_WORKLOADS } from './plan.ts';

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
