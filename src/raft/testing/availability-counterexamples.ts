/**
 * For each availability rule, a short run that reaches its goal only if the rule is on. Without these rules, the
 * cluster stays safe but has no leader, or a leader that can't make progress.
 *
 * `off` is the mutant (the broken rule) to use. On a `Cluster`, `take` removes messages from the network, `arrive`
 * delivers removed messages, `talk` delivers all messages between two servers, and `silence` lets the minimum election
 * timeout pass on a server.
 */
import { timeoutNowRequest } from '../core/messages.ts';
import type { MutantId } from '../mutants/index.ts';
import type { Cluster, ClusterSetup } from './cluster.ts';
import { write } from './safety-counterexamples.ts';

export interface AvailabilityCounterexample {
  readonly off: MutantId;
  readonly setup: ClusterSetup;
  readonly run: (cluster: Cluster) => void;
  /** Whether the run reached its goal, as it does with the correct rules. */
  readonly reachesGoal: (cluster: Cluster) => boolean;
}

export const AVAILABILITY_COUNTEREXAMPLES: readonly AvailabilityCounterexample[] = [
  {
    // S2's snapshot extends past the leader's matchIndex for S2.
    off: 'refusesBelowSnapshot',
    setup: { servers: 3 },
    run: (cluster) => {
      cluster.elect(1, 3);
      write(cluster, 1, 2, 3);
      write(cluster, 1, 3);
      cluster.heartbeat(1);
      cluster.deliver(1, 2);
      cluster.take(() => true);
      cluster.compact(2);
      cluster.crash(3);
      write(cluster, 1, 2);
    },
    reachesGoal: (cluster) => cluster.answers.get(3)?.status === 'applied',
  },
  {
    // S2 has missed term 1, and S3 needs its pre-vote.
    off: 'preVoteNamesOwnTerm',
    setup: { servers: 3, options: { preVote: true } },
    run: (cluster) => {
      cluster.arrive([{ from: 2, to: 1, message: timeoutNowRequest(0) }]);
      cluster.talk(1, 3);
      cluster.take(() => true);
      cluster.crash(1);
      cluster.timeout(3);
      cluster.settle();
    },
    reachesGoal: (cluster) => cluster.isLeader(3),
  },
  {
    // S1 is missing an entry and can't win, so its PreVote must not reset S2's election timer.
    off: 'timerHearsPreVotes',
    setup: { servers: 3, logs: ['', '1', '1'], options: { preVote: true } },
    run: (cluster) => {
      cluster.timeout(1);
      cluster.deliver(1, 2);
    },
    reachesGoal: (cluster) => !cluster.history.at(-1)!.effects.some(({ type }) => type === 'setTimer'),
  },
  {
    // S1 can send messages but receives none (diss. §6.2).
    off: 'leadsUnheard',
    setup: { servers: 3, options: { preVote: true, checkQuorum: true } },
    run: (cluster) => {
      cluster.elect(1, 2);
      const heartbeatWithoutReplies = () => {
        cluster.heartbeat(1);
        for (const id of [2, 3]) cluster.deliver(1, id);
        cluster.take((sent) => sent.to === 1);
      };
      heartbeatWithoutReplies();
      cluster.timeout(1);
      for (const id of [2, 3]) cluster.silence(id);
      heartbeatWithoutReplies();
      cluster.timeout(3);
      cluster.talk(3, 2);
    },
    reachesGoal: (cluster) => cluster.isLeader(3),
  },
  {
    // S1 transfers leadership to S2 while the voters are still hearing from S1.
    off: 'ignoresSuccessor',
    setup: { servers: 3, options: { stickiness: true } },
    run: (cluster) => {
      cluster.elect(1, 2);
      cluster.settle();
      cluster.transfer(1, 2);
      cluster.settle();
    },
    reachesGoal: (cluster) => cluster.isLeader(2),
  },
  {
    // Only S1 has the entry that removes it, so only S1 can win. Each time, it steps down before S2 gets the entry.
    off: 'resignsEarly',
    setup: { servers: 2 },
    run: (cluster) => {
      cluster.elect(1, 2);
      write(cluster, 1, 2);
      cluster.changeMembers(1, [2]);
      cluster.take(() => true);
      for (let tries = 0; tries < 3; tries++) {
        cluster.timeout(1);
        cluster.settle();
        cluster.heartbeat(1);
        cluster.settle();
        cluster.timeout(2);
        cluster.settle();
      }
    },
    reachesGoal: (cluster) => cluster.isLeader(2),
  },
  {
    // S3 and the new server S4 are down. S1 and S2 are a majority of three voters, but not of four.
    off: 'addsBehind',
    setup: { servers: 3, newServers: 1 },
    run: (cluster) => {
      cluster.elect(1, 2);
      write(cluster, 1, 2);
      cluster.crash(3);
      cluster.crash(4);
      cluster.changeMembers(1, [1, 2, 3, 4]);
      write(cluster, 1, 2);
    },
    reachesGoal: (cluster) => cluster.answers.get(2)?.status === 'applied',
  },
];
