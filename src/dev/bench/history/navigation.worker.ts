/** Times seeking and stepping in a long run in a Web Worker, which is where the app runs the simulator. */
import { createSimulationService } from '../../../workers/simulation/service.ts';
import { type NavigationTimes, measureNavigation } from './navigation.ts';
import { NAVIGATION_WORKLOADS } from '../harness/workloads.ts';

self.onmessage = async () => {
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
  self.postMessage(results);
};
