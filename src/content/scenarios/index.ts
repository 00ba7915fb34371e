/** The whole scenario library. The page must use `loader.ts` instead, or the bundler includes each text twice. */
import { findRealBug } from '../real-bugs/index.ts';
import * as availability from './topics/availability.ts';
import * as clients from './topics/clients.ts';
import * as elections from './topics/elections.ts';
import * as firstSteps from './topics/first-steps.ts';
import * as membership from './topics/membership.ts';
import * as partitions from './topics/partitions.ts';
import * as persistence from './topics/persistence.ts';
import * as replication from './topics/replication.ts';
import * as safety from './topics/safety.ts';
import * as snapshots from './topics/snapshots.ts';

export interface LibraryScenario {
  /** The name in links, as in `#figure-8`. It can't change, so it doesn't always match the name of the file. */
  readonly name: string;
  /** The text of the file, for `readScenario`. */
  readonly text: string;
}

/** All scenarios except the real bugs. `families.ts` has their teaching order. */
export const SCENARIO_LIBRARY: readonly LibraryScenario[] = Object.entries({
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
}).map(([name, text]) => ({ name, text }));

export function findLibraryScenario(name: string): LibraryScenario | undefined {
  return SCENARIO_LIBRARY.find((entry) => entry.name === name) ?? findRealBug(name);
}
