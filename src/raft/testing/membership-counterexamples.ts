/** For each membership rule, the shortest known run that violates a safety property when the rule is off. */
import type { Cluster } from './cluster.ts';
import { crashAndRestart, type SafetyCounterexample, tryElect, writeAndReplicate } from './safety-counterexamples.ts';

/**
 * Figure 10: the cluster grows from three servers to five, and S2 and S3 have not received the change. {S2, S3} is a
 * majority of C_old and {S1, S4, S5} is a majority of C_new, and the two are disjoint.
 */
const addTwoVotersRun: Pick<SafetyCounterexample, 'violates' | 'setup' | 'run'> = {
  violates: 'Election Safety',
  setup: { servers: 3, newServers: 2 },
  run: (cluster: Cluster) => {
    cluster.elect(1, { voters: [2] });
    writeAndReplicate(cluster, 1, { to: [2] });
    cluster.changeMembers(1, { voters: [1, 2, 3, 4, 5] });
    for (const newServer of [4, 5, 4]) cluster.exchangeMessages(1, newServer);
    cluster.removeMessages(() => true);
    tryElect(cluster, 2, { voters: [3] });
    tryElect(cluster, 4, { voters: [1, 5] });
  },
};

export const MEMBERSHIP_COUNTEREXAMPLES: readonly SafetyCounterexample[] = [
  // These three skip joint consensus, count C_old and C_new as one group, and count only C_new.
  { disabledRule: 'switchesDirectly', ...addTwoVotersRun },
  { disabledRule: 'countsUnion', ...addTwoVotersRun },
  { disabledRule: 'newMembersDecide', ...addTwoVotersRun },
  {
    // S1 removes S3 and then immediately S2. S1 then commits by itself, while S2 and S3 are still a majority of C_old.
    disabledRule: 'overlapsChanges',
    violates: 'Leader Completeness',
    setup: { servers: 3 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.changeMembers(1, { voters: [1, 2] });
      cluster.changeMembers(1, { voters: [1] });
      cluster.removeMessages(() => true);
      tryElect(cluster, 2, { voters: [3] });
    },
  },
  {
    // The bug that Ongaro reported in 2015: two leaders each remove a different one of four servers.
    disabledRule: 'changesBeforeCommit',
    violates: 'Leader Completeness',
    setup: { servers: 4 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2, 3] });
      cluster.changeMembers(1, { voters: [1, 3, 4] });
      cluster.removeMessages(() => true);
      tryElect(cluster, 2, { voters: [3, 4] });
      cluster.changeMembers(2, { voters: [2, 3, 4] });
      cluster.replicate(2, 4);
      // S1 wins with {S1, S3}, a majority of {S1, S3, S4}. Neither server has the entry that {S2, S4} committed.
      crashAndRestart(cluster, 1);
      for (let tries = 0; tries < 2; tries++) tryElect(cluster, 1, { voters: [3] });
    },
  },
  {
    // In C_new = {S2, S3, S4}, only S2 has the last entry. The removed leader S1 commits it by counting itself.
    disabledRule: 'countsRemovedLeader',
    violates: 'Leader Completeness',
    setup: { servers: 4 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2, 3] });
      writeAndReplicate(cluster, 1, { to: [2, 3] });
      cluster.changeMembers(1, { voters: [2, 3, 4] });
      cluster.deliver(1, 3);
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.removeMessages(() => true);
      tryElect(cluster, 3, { voters: [4] });
    },
  },
];
