/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { majorities } from './majorities.ts';
import { followerCatchUp } from './follower-catch-up.ts';
import { failureRecovery } from './failure-recovery.ts';
import { unreachableLeader } from './unreachable-leader.ts';
import { oneLeaderPerTerm } from './one-leader-per-term.ts';
import { replicatedLog } from './replicated-log.ts';
import { whyReplicate } from './why-replicate.ts';
import { electionRestriction } from './election-restriction.ts';

export { tour } from './tour.ts';

export const firstSteps: readonly Lesson[] = [
  whyReplicate,
  majorities,
  replicatedLog,
  oneLeaderPerTerm,
  followerCatchUp,
  unreachableLeader,
  electionRestriction,
  failureRecovery,
];
