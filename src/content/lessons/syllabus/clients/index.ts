/** The lessons of this topic, in teaching order. Each file is named after the released id of its lesson. */
import type { Lesson } from '../../types.ts';
import { readIndexLesson } from './ask-a-majority.ts';
import { leases } from './leases.ts';
import { readIndexOnNewLeader } from './new-leader-waits.ts';
import { followerReads } from './reading-at-followers.ts';
import { retriesAndSessions } from './send-it-again.ts';
import { staleRead } from './stale-read.ts';

export const clients: readonly Lesson[] = [
  staleRead,
  readIndexLesson,
  readIndexOnNewLeader,
  followerReads,
  retriesAndSessions,
  leases,
];
