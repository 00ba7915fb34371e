/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { askAMajority } from './ask-a-majority.ts';
import { leases } from './leases.ts';
import { newLeaderWaits } from './new-leader-waits.ts';
import { readingAtFollowers } from './reading-at-followers.ts';
import { sendItAgain } from './send-it-again.ts';
import { staleRead } from './stale-read.ts';

export const clients: readonly Lesson[] = [
  staleRead,
  askAMajority,
  newLeaderWaits,
  readingAtFollowers,
  sendItAgain,
  leases,
];
