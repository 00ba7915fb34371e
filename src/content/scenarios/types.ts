import type { ClaimId } from '../../model-checker/claims/index.ts';

/** A scenario file and its metadata in the library. */
export interface LibraryScenario {
  /** The name in links, as in `#figure-8`. */
  readonly name: string;
  /** The number that the UI shows, as in "Scenario 8". Variants of a scenario share a number. */
  readonly number: number;
  readonly group: ScenarioGroupId;
  /** The JSON text of the file, for `readScenario`. */
  readonly text: string;
  /**
   * The model checker claims that back the scenario's general statements. The list is empty if words such as "always"
   * refer only to this run.
   */
  readonly claims?: readonly ClaimId[];
}

/** The groups of the library, in teaching order. */
export const SCENARIO_GROUPS = [
  { id: 'basics', title: 'Introduction to Raft' },
  { id: 'elections', title: 'Leader election' },
  { id: 'logs', title: 'Log replication and repair' },
  { id: 'commit', title: 'Commitment and safety' },
  { id: 'faults', title: 'Faults' },
  { id: 'availability', title: 'Availability' },
  { id: 'snapshots', title: 'Snapshots and log compaction' },
  { id: 'membership', title: 'Membership changes' },
  { id: 'reads', title: 'Reads' },
  { id: 'retries', title: 'Retries and client sessions' },
  { id: 'leases', title: 'Leases and clocks' },
] as const;
export type ScenarioGroupId = (typeof SCENARIO_GROUPS)[number]['id'];
