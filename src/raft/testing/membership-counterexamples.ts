/** For each membership rule, the shortest known run that violates a safety property when the rule is off. */
import type { Cluster } from './cluster.ts';
import { crashAndRestart, type SafetyCounterexample, tryElect, write } from './safety-counterexamples.ts';

/**
 * Figure 10: the cluster grows from three servers to five, and S2 and S3 have not received the change. {S2, S3} is a
 * majority of C_old and {S1, S4, S5} is a majority of C_new, and the two are disjoint.
 */
const growsByTwo: Pick<SafetyCounterexample, 'violates' | 'setup' | 'run'> = {
  violates: 'Election Safety',
  setup: { servers: 3, newServers: 2 },
  run: (c: Cluster) => {
    c.elect(1, 2);
    write(c, 1, 2);
    c.changeMembers(1, [1, 2, 3, 4, 5]);
    for (const newServer of [4, 5, 4]) c.talk(1, newServer);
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
    // S1 removes S3 and then immediately S2. S1 then commits by itself, while S2 and S3 are still a majority of C_old.
    off: 'changesAgainAtOnce',
    violates: 'Leader Completeness',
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
    // The bug that Ongaro reported in 2015: two leaders each remove a different one of four servers.
    off: 'changesBeforeCommit',
    violates: 'Leader Completeness',
    setup: { servers: 4 },
    run: (c) => {
      c.elect(1, 2, 3);
      c.changeMembers(1, [1, 3, 4]);
      c.take(() => true);
      tryElect(c, 2, 3, 4);
      c.changeMembers(2, [2, 3, 4]);
      c.replicate(2, 4);
      // S1 wins with {S1, S3}, a majority of {S1, S3, S4}. Neither server has the entry that {S2, S4} committed.
      crashAndRestart(c, 1);
      for (let tries = 0; tries < 2; tries++) tryElect(c, 1, 3);
    },
  },
  {
    // In C_new = {S2, S3, S4}, only S2 has the last entry. The removed leader S1 commits it by counting itself.
    off: 'countsRemovedLeader',
    violates: 'Leader Completeness',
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
