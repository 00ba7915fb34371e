/**
 * For each rule that keeps a cluster available a short run in which something comes about that never does when the rule is
 * off. Nothing becomes unsafe without these rules: the cluster just has no leader, or one that is of no use.
 */
import { timeoutNowRequest } from '../core/messages.ts';
import type { MutantId } from '../mutants/index.ts';
import type { Cluster, ClusterSetup } from './cluster.ts';
import { write } from './safety-counterexamples.ts';

export interface AvailabilityCounterexample {
  readonly off: MutantId;
  readonly setup: ClusterSetup;
  readonly run: (cluster: Cluster) => void;
  /** What Raft as published comes to by the end of the run. */
  readonly comesAbout: (cluster: Cluster) => boolean;
}

export const AVAILABILITY_COUNTEREXAMPLES: readonly AvailabilityCounterexample[] = [
  {
    // Trap 40: S2 has applied more than its leader knows, and taken a snapshot of it.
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
    comesAbout: (c) => c.answers.get(3)?.status === 'applied',
  },
  {
    // Trap 41: S2 has missed term 1, and its yes is needed.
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
    comesAbout: (c) => c.isLeader(3),
  },
  {
    // Trap 42: S1 lacks an entry and asks all the same; S2 is to go on waiting for its own turn.
    off: 'timerHearsPreVotes',
    setup: { servers: 3, logs: ['', '1', '1'], options: { preVote: true } },
    run: (c) => {
      c.timeout(1);
      c.deliver(1, 2);
    },
    comesAbout: (c) => !c.history.at(-1)!.effects.some(({ type }) => type === 'setTimer'),
  },
  {
    // S1 is heard by all and hears nobody (diss. §6.2).
    off: 'leadsUnheard',
    setup: { servers: 3, options: { preVote: true, checkQuorum: true } },
    run: (c) => {
      c.elect(1, 2);
      const beat = () => {
        c.heartbeat(1);
        for (const id of [2, 3]) c.deliver(1, id);
        c.take((sent) => sent.to === 1);
      };
      beat();
      c.timeout(1);
      for (const id of [2, 3]) c.silence(id);
      beat();
      c.timeout(3);
      c.talk(3, 2);
    },
    comesAbout: (c) => c.isLeader(3),
  },
  {
    // Trap 43: the voters hear S1, which wants S2 to lead.
    off: 'ignoresSuccessor',
    setup: { servers: 3, options: { stickiness: true } },
    run: (c) => {
      c.elect(1, 2);
      c.settle();
      c.transfer(1, 2);
      c.settle();
    },
    comesAbout: (c) => c.isLeader(2),
  },
  {
    // Trap 49: only S1 knows that it is to go, so only S1 can be elected; and each time it steps down before S2 knows.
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
    comesAbout: (c) => c.isLeader(2),
  },
  {
    // S3 is down, and nobody answers at the address of the new server: two of three may go on, two of four may not.
    off: 'addsBehind',
    setup: { servers: 3, newcomers: 1 },
    run: (c) => {
      c.elect(1, 2);
      write(c, 1, 2);
      c.crash(3);
      c.crash(4);
      c.changeMembers(1, [1, 2, 3, 4]);
      write(c, 1, 2);
    },
    comesAbout: (c) => c.answers.get(2)?.status === 'applied',
  },
];
