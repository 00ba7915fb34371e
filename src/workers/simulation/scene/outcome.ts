/** Sums up how a run has gone, for the title of its half of a split view. */
import { leaderOf, whyLeaderIsStuck } from '../../../history/explain/lookup/leaders.ts';
import type { ServerId, Term } from '../../../raft/core/types.ts';
import { allLeaders } from '../../../sim/state/ghost.ts';
import type { ComparedRun } from './comparison.ts';

export interface RunOutcome {
  /** Null if there is no leader. */
  readonly leader: { readonly server: ServerId; readonly term: Term; readonly canCommit: boolean } | null;
  /** The number of elections that were won since the start of the picture's time range. */
  readonly electionCount: number;
  /** Whether the run has had more than one leader. */
  readonly hasChangedLeader: boolean;
}

export function outcomeOf({ history: { world }, since }: ComparedRun): RunOutcome {
  const leader = leaderOf(world);
  const elections = world.ghostState === null ? [] : [...allLeaders(world.ghostState)];
  return {
    leader: leader && {
      server: leader.id,
      term: leader.server.persistent.currentTerm,
      canCommit: whyLeaderIsStuck(world, leader) === '',
    },
    electionCount: elections.filter(({ electionEventId }) => electionEventId >= since.events).length,
    hasChangedLeader: elections.length > 1,
  };
}
