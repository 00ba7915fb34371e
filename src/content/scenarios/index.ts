/** The whole scenario library. To open one scenario, the page uses `loader.ts` instead. */
import { availability } from './topics/availability.ts';
import { clients } from './topics/clients.ts';
import { elections } from './topics/elections.ts';
import { firstSteps } from './topics/first-steps.ts';
import { membership } from './topics/membership.ts';
import { partitions } from './topics/partitions.ts';
import { persistence } from './topics/persistence.ts';
import { replication } from './topics/replication.ts';
import { safety } from './topics/safety.ts';
import { snapshots } from './topics/snapshots.ts';
import type { LibraryScenario } from './types.ts';

export type { LibraryScenario } from './types.ts';

/** All scenarios, in teaching order. */
export const SCENARIO_LIBRARY: readonly LibraryScenario[] = [
  ...firstSteps,
  ...elections,
  ...replication,
  ...safety,
  ...partitions,
  ...persistence,
  ...membership,
  ...snapshots,
  ...clients,
  ...availability,
];

export function findLibraryScenario(name: string): LibraryScenario | undefined {
  return SCENARIO_LIBRARY.find((entry) => entry.name === name);
}
