/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { figure7 } from './figure-7.ts';
import { leaderCrashes } from './leader-crashes.ts';
import { fastLogBacktracking } from './fast-log-backtracking.ts';
import { logReplication } from './log-replication.ts';
import { slowFollower } from './slow-follower.ts';

export const replication: readonly Lesson[] = [
  logReplication,
  slowFollower,
  leaderCrashes,
  figure7,
  fastLogBacktracking,
];
