/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { preVoteRejoin } from './back-with-term-17.ts';
import { checkQuorumLesson } from './counting-leader.ts';
import { oneWayPartitions } from './deaf-leader.ts';
import { partialConnectivity } from './half-of-the-links.ts';
import { leadershipTransfer } from './handing-over.ts';

export const availability: readonly Lesson[] = [
  preVoteRejoin,
  checkQuorumLesson,
  oneWayPartitions,
  partialConnectivity,
  leadershipTransfer,
];
