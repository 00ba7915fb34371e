/**
 * For each availability rule, a short run that reaches its goal only if the rule is on. Without these rules, the
 * cluster stays safe but has no leader, or a leader that can't make progress. `clientResponses` is keyed by
 * request number.
 */
import { timeoutNowRequest } from '../core/messages.ts';
import type { DisabledRuleId } from '../disabled-rules/index.ts';
import type { Cluster, ClusterSetup } from './cluster.ts';
import { tryElect, writeAndReplicate } from './safety-counterexamples.ts';

export interface AvailabilityCounterexample {
  readonly disabledRule: DisabledRuleId;
  readonly setup: ClusterSetup;
  readonly run: (cluster: Cluster) => void;
  /** Whether the run reached its goal, as it does with the correct rules. */
  readonly reachesGoal: (cluster: Cluster) => boolean;
}

export const AVAILABILITY_COUNTEREXAMPLES: readonly AvailabilityCounterexample[] = [
  {
    // S2's reply to a heartbeat arrives after its acknowledgment of the write, so S1 no longer counts S2's replica.
    disabledRule: 'trustsOutdatedReplies',
    setup: { servers: 5 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2, 3] });
      cluster.deliver(1, 2);
      const delayedReplies = cluster.removeMessages((sent) => sent.from === 2);
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.deliverMessages(delayedReplies);
      cluster.replicate(1, 3);
    },
    reachesGoal: (cluster) => cluster.clientResponses.get(1)?.status === 'applied',
  },
  {
    disabledRule: 'needsEveryone',
    setup: { servers: 3 },
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2, 3] });
      cluster.crash(3);
      writeAndReplicate(cluster, 1, { to: [2] });
    },
    reachesGoal: (cluster) => cluster.server(1).volatile.commitIndex > 0,
  },
  {
    disabledRule: 'inheritedNeedsEveryone',
    setup: { servers: 3, logs: ['1', '1', ''] },
    run: (cluster) => {
      cluster.crash(3);
      cluster.elect(1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
    },
    reachesGoal: (cluster) => cluster.server(1).volatile.commitIndex > 0,
  },
  {
    // S2's snapshot extends past the leader's matchIndex for S2.
    // The bug: a follower rejects AppendEntries whose prevLogIndex is inside its snapshot.
    disabledRule: 'rejectsBelowSnapshot',
    setup: { servers: 3 },
    run: (cluster) => {
      cluster.elect(1, { voters: [3] });
      writeAndReplicate(cluster, 1, { to: [2, 3] });
      writeAndReplicate(cluster, 1, { to: [3] });
      cluster.sendHeartbeats(1);
      cluster.deliver(1, 2);
      cluster.removeMessages(() => true);
      cluster.compact(2);
      cluster.crash(3);
      writeAndReplicate(cluster, 1, { to: [2] });
    },
    reachesGoal: (cluster) => cluster.clientResponses.get(3)?.status === 'applied',
  },
  {
    // S2 has missed term 1, and S3 needs its pre-vote.
    // The bug: a granted pre-vote carries the voter's own term.
    disabledRule: 'preVoteNamesOwnTerm',
    setup: { servers: 3, options: { preVote: true } },
    run: (cluster) => {
      cluster.deliverMessages([{ from: 2, to: 1, message: timeoutNowRequest(0) }]);
      cluster.exchangeMessages(1, 3);
      cluster.removeMessages(() => true);
      cluster.crash(1);
      cluster.fireElectionTimer(3);
      cluster.deliverUntilIdle();
    },
    reachesGoal: (cluster) => cluster.isLeader(3),
  },
  {
    // S1 is missing an entry and can't win, so its PreVote must not reset S2's election timer.
    disabledRule: 'preVoteResetsTimer',
    setup: { servers: 3, logs: ['', '1', '1'], options: { preVote: true } },
    run: (cluster) => {
      cluster.fireElectionTimer(1);
      cluster.deliver(1, 2);
    },
    reachesGoal: (cluster) => !cluster.history.at(-1)!.effects.some(({ type }) => type === 'setTimer'),
  },
  {
    // S1 can send messages but receives none (diss. §6.2).
    // The bug: a leader stays leader without hearing from a majority.
    disabledRule: 'leadsWithoutQuorum',
    setup: { servers: 3, options: { preVote: true, checkQuorum: true } },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      const heartbeatWithoutReplies = () => {
        cluster.sendHeartbeats(1);
        for (const id of [2, 3]) cluster.deliver(1, id);
        cluster.removeMessages((sent) => sent.to === 1);
      };
      heartbeatWithoutReplies();
      cluster.fireElectionTimer(1);
      for (const id of [2, 3]) cluster.passMinElectionTimeout(id);
      heartbeatWithoutReplies();
      cluster.fireElectionTimer(3);
      cluster.exchangeMessages(3, 2);
    },
    reachesGoal: (cluster) => cluster.isLeader(3),
  },
  {
    // S1 transfers leadership to S2 while the voters are still hearing from S1.
    // The bug: leader stickiness also applies to the target of a transfer.
    disabledRule: 'ignoresTransferTarget',
    setup: { servers: 3, options: { stickiness: true } },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      cluster.deliverUntilIdle();
      cluster.transferLeadership(1, 2);
      cluster.deliverUntilIdle();
    },
    reachesGoal: (cluster) => cluster.isLeader(2),
  },
  {
    // Only S1 has the entry that removes it, so only S1 can win. Each time, it steps down before S2 gets the entry.
    disabledRule: 'stepsDownEarly',
    setup: { servers: 2 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.changeMembers(1, { voters: [2] });
      cluster.removeMessages(() => true);
      for (let tries = 0; tries < 3; tries++) {
        cluster.fireElectionTimer(1);
        cluster.deliverUntilIdle();
        cluster.sendHeartbeats(1);
        cluster.deliverUntilIdle();
        cluster.fireElectionTimer(2);
        cluster.deliverUntilIdle();
      }
    },
    reachesGoal: (cluster) => cluster.isLeader(2),
  },
  {
    // S3 and the new server S4 are down. S1 and S2 are a majority of three voters, but not of four.
    // The bug: a new server becomes a voter without catching up.
    disabledRule: 'skipsCatchUp',
    setup: { servers: 3, newServers: 1 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.crash(3);
      cluster.crash(4);
      cluster.changeMembers(1, { voters: [1, 2, 3, 4] });
      writeAndReplicate(cluster, 1, { to: [2] });
    },
    reachesGoal: (cluster) => cluster.clientResponses.get(2)?.status === 'applied',
  },
  {
    // The learner S3 misses the leader's heartbeats, and its RequestVote deposes the leader.
    disabledRule: 'learnerCampaigns',
    setup: { servers: 2, newServers: 1 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.changeMembers(1, { voters: [1, 2], learners: [3] });
      cluster.deliverUntilIdle();
      cluster.fireElectionTimer(3);
      cluster.deliver(3, 1);
    },
    reachesGoal: (cluster) => cluster.isLeader(1),
  },
];
