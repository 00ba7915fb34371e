import { countClientsToCheck } from '#history/linearizability-check/client-count.ts';
import { checkLinearizability } from '#history/linearizability-check/verdict.ts';
import { toArray } from '#sim/index.ts';
import { pageViewOf } from '#frame/page-view.ts';
import type { History } from '#history/record/history.ts';
import type { TurningSource } from '#figures/story/slides/turning-slides.ts';

/** Returns the cluster at the history's present, as the Playground has it. */
export function viewOf(history: History): ReturnType<TurningSource['viewOf']> {
  const clientCount = countClientsToCheck(history);
  return {
    ...pageViewOf(history.world),
    violations: toArray(history.world.violations),
    ...(clientCount > 0 && { linearizabilityVerdict: { ...checkLinearizability(history), clientCount } }),
  };
}
