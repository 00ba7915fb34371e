/** The history's benchmark inside a module worker: the place where the simulator runs in the product. */
import { createSimulationService } from '../../../workers/simulation/service.ts';
import { type NavigationTimes, measureNavigation } from './navigation.ts';
import { NAVIGATION_WORKLOADS } from '../harness/workloads.ts';

self.onmessage = async () => {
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
  self.postMessage(done);
};
