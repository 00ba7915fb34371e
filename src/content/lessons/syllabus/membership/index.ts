/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { addingAServer } from './adding-a-server.ts';
import { jointConsensus } from './joint-consensus.ts';
import { singleServerChangeBug } from './single-server-change-bug.ts';
import { membershipOverview } from './membership-overview.ts';
import { consecutiveChanges } from './consecutive-changes.ts';
import { removingTheLeader } from './removing-the-leader.ts';
import { replacingAServer } from './replacing-a-server.ts';
import { disjointMajorities } from './disjoint-majorities.ts';

export const membership: readonly Lesson[] = [
  membershipOverview,
  disjointMajorities,
  jointConsensus,
  consecutiveChanges,
  singleServerChangeBug,
  addingAServer,
  replacingAServer,
  removingTheLeader,
];
