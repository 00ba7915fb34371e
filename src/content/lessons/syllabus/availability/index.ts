/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { preVoteRejoin } from './prevote-rejoin.ts';
import { checkQuorumLesson } from './check-quorum.ts';
import { oneWayPartitions } from './one-way-partitions.ts';
import { partialConnectivity } from './partial-connectivity.ts';
import { leadershipTransfer } from './leadership-transfer.ts';

export const availability: readonly Lesson[] = [
  preVoteRejoin,
  checkQuorumLesson,
  oneWayPartitions,
  partialConnectivity,
  leadershipTransfer,
];
