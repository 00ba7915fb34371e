import type { ClaimId } from '../../model-checker/claims/index.ts';

/** What the library says of a scenario beyond its file. */
export interface LibraryScenario {
  /** In links: `#figure-8`. */
  readonly name: string;
  /** As the catalogue of canonical scenarios counts them: 8 is Figure 8. Variants share it. */
  readonly number: number;
  readonly group: ScenarioGroupId;
  /** The file as it stands in the repository; `readScenario` reads it. */
  readonly text: string;
  /** What its words say of all runs of Raft; none where "always" and "never" are meant of this run. */
  readonly claims?: readonly ClaimId[];
}

/** In teaching order. */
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
