/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { majorities } from './a-majority.ts';
import { catchingUpLesson } from './catching-up.ts';
import { failureRecovery } from './heals-itself.ts';
import { unreachableLeader } from './losing-a-leader.ts';
import { oneLeaderPerTerm } from './one-leader-per-term.ts';
import { replicatedLog } from './an-ordered-log.ts';
import { whyReplicate } from './several-copies.ts';
import { electionRestriction } from './the-whole-log.ts';

export { tour } from './tour.ts';

export const firstSteps: readonly Lesson[] = [
  whyReplicate,
  majorities,
  replicatedLog,
  oneLeaderPerTerm,
  catchingUpLesson,
  unreachableLeader,
  electionRestriction,
  failureRecovery,
];
