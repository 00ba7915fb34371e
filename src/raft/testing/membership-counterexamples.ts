/** What falls when a rule for changing the members is off: the smallest runs that are known. */
import type { Cluster } from './cluster.ts';
import { bounce, type SafetyCounterexample, tryElect, write } from './safety-counterexamples.ts';

/**
 * Figure 10: three servers become five, and one of the new ones has heard of it, but not S2 and S3. {S2, S3} is a majority of
 * three, {S1, S4, S5} one of five, and no server is in both.
 */
const growsByTwo: Pick<SafetyCounterexample, 'falls' | 'setup' | 'run'> = {
  falls: 'Election Safety',
  setup: { servers: 3, newcomers: 2 },
  run: (c: Cluster) => {
    c.elect(1, 2);
    write(c, 1, 2);
    c.changeMembers(1, [1, 2, 3, 4, 5]);
    for (const newcomer of [4, 5, 4]) c.talk(1, newcomer);
    c.take(() => true);
    tryElect(c, 2, 3);
    tryElect(c, 4, 1, 5);
  },
};

export const MEMBERSHIP_COUNTEREXAMPLES: readonly SafetyCounterexample[] = [
  { off: 'switchesDirectly', ...growsByTwo },
  { off: 'countsUnion', ...growsByTwo },
  { off: 'newMembersDecide', ...growsByTwo },
  {
    // Trap 46: S1 removes S3, and at once S2 as well. It then commits alone, while the other two are still a majority.
    off: 'changesAgainAtOnce',
    falls: 'Leader Completeness',
    setup: { servers: 3 },
    run: (c) => {
      c.elect(1, 2);
      write(c, 1, 2);
      c.changeMembers(1, [1, 2]);
      c.changeMembers(1, [1]);
      c.take(() => true);
      tryElect(c, 2, 3);
    },
  },
  {
    // Trap 47, the bug of 2015: two leaders each remove one of four, and neither change knows of the other.
    off: 'changesBeforeCommit',
    falls: 'Leader Completeness',
    setup: { servers: 4 },
    run: (c) => {
      c.elect(1, 2, 3);
      c.changeMembers(1, [1, 3, 4]);
      c.take(() => true);
      tryElect(c, 2, 3, 4);
      c.changeMembers(2, [2, 3, 4]);
      c.replicate(2, 4);
      // The majority of {S1, S3, S4} that S1 finds holds nothing of what {S2, S4} have committed.
      bounce(c, 1);
      for (let tries = 0; tries < 2; tries++) tryElect(c, 1, 3);
    },
  },
  {
    // Trap 48: of {S2, S3, S4} only S2 has the last entry, but S1, which is to go, has it, too.
    off: 'countsRemovedLeader',
    falls: 'Leader Completeness',
    setup: { servers: 4 },
    run: (c) => {
      c.elect(1, 2, 3);
      write(c, 1, 2, 3);
      c.changeMembers(1, [2, 3, 4]);
      c.deliver(1, 3);
      write(c, 1, 2);
      c.take(() => true);
      tryElect(c, 3, 4);
    },
  },
];
