/** The lessons of this topic, in teaching order. */
import type { Lesson } from '../../types.ts';
import { aNewServer } from './a-new-server.ts';
import { bothMustAgree } from './both-must-agree.ts';
import { bugOf2015 } from './bug-of-2015.ts';
import { inTwoMinutes } from './in-two-minutes.ts';
import { removingTheLeader } from './removing-the-leader.ts';
import { replacingAServer } from './replacing-a-server.ts';
import { twoMajorities } from './two-majorities.ts';

export const membership: readonly Lesson[] = [
  inTwoMinutes,
  twoMajorities,
  bothMustAgree,
  bugOf2015,
  aNewServer,
  replacingAServer,
  removingTheLeader,
];
