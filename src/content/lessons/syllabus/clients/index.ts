/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { readIndexLesson } from './read-index.ts';
import { leases } from './leases.ts';
import { readIndexOnNewLeader } from './read-index-on-new-leader.ts';
import { followerReads } from './follower-reads.ts';
import { retriesAndSessions } from './retries-and-sessions.ts';
import { staleRead } from './stale-read.ts';

export const clients: readonly Lesson[] = [
  staleRead,
  readIndexLesson,
  readIndexOnNewLeader,
  followerReads,
  retriesAndSessions,
  leases,
];
