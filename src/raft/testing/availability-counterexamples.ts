/**
 * For each availability rule, a short run that reaches its goal only if the rule is on. Without these rules, the
 * cluster stays safe but has no leader, or a leader that can't make progress.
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
    run: (c) => {
      c.elect(1, 3);
      write(c, 1, 2, 3);
      write(c, 1, 3);
      c.heartbeat(1);
      c.deliver(1, 2);
      c.take(() => true);
      c.compact(2);
      c.crash(3);
      write(c, 1, 2);
    },
    reachesGoal: (c) => c.answers.get(3)?.status === 'applied',
  },
  {
    // S2 has missed term 1, and S3 needs its pre-vote.
    off: 'preVoteNamesOwnTerm',
    setup: { servers: 3, options: { preVote: true } },
    run: (c) => {
      c.arrive([{ from: 2, to: 1, message: timeoutNowRequest(0) }]);
      c.talk(1, 3);
      c.take(() => true);
      c.crash(1);
      c.timeout(3);
      c.settle();
    },
    reachesGoal: (c) => c.isLeader(3),
  },
  {
    // S1 is missing an entry and can't win, so its PreVote must not reset S2's election timer.
    off: 'timerHearsPreVotes',
    setup: { servers: 3, logs: ['', '1', '1'], options: { preVote: true } },
    run: (c) => {
      c.timeout(1);
      c.deliver(1, 2);
    },
    reachesGoal: (c) => !c.history.at(-1)!.effects.some(({ type }) => type === 'setTimer'),
  },
  {
    // S1 can send messages but receives none (diss. §6.2).
    off: 'leadsUnheard',
    setup: { servers: 3, options: { preVote: true, checkQuorum: true } },
    run: (c) => {
      c.elect(1, 2);
      const heartbeatWithoutReplies = () => {
        c.heartbeat(1);
        for (const id of [2, 3]) c.deliver(1, id);
        c.take((sent) => sent.to === 1);
      };
      heartbeatWithoutReplies();
      c.timeout(1);
      for (const id of [2, 3]) c.silence(id);
      heartbeatWithoutReplies();
      c.timeout(3);
      c.talk(3, 2);
    },
    reachesGoal: (c) => c.isLeader(3),
  },
  {
    // S1 transfers leadership to S2 while the voters are still hearing from S1.
    off: 'ignoresSuccessor',
    setup: { servers: 3, options: { stickiness: true } },
    run: (c) => {
      c.elect(1, 2);
      c.settle();
      c.transfer(1, 2);
      c.settle();
    },
    reachesGoal: (c) => c.isLeader(2),
  },
  {
    // Only S1 has the entry that removes it, so only S1 can win. Each time, it steps down before S2 gets the entry.
    off: 'resignsEarly',
    setup: { servers: 2 },
    run: (c) => {
      c.elect(1, 2);
      write(c, 1, 2);
      c.changeMembers(1, [2]);
      c.take(() => true);
      for (let tries = 0; tries < 3; tries++) {
        c.timeout(1);
        c.settle();
        c.heartbeat(1);
        c.settle();
        c.timeout(2);
        c.settle();
      }
    },
    reachesGoal: (c) => c.isLeader(2),
  },
  {
    // S3 and the new server S4 are down. S1 and S2 are a majority of three voters, but not of four.
    off: 'addsBehind',
    setup: { servers: 3, newServers: 1 },
    run: (c) => {
      c.elect(1, 2);
      write(c, 1, 2);
      c.crash(3);
      c.crash(4);
      c.changeMembers(1, [1, 2, 3, 4]);
      write(c, 1, 2);
    },
    reachesGoal: (c) => c.answers.get(2)?.status === 'applied',
  },
];
