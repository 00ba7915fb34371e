/**
 * For each safety rule, a short run that is harmless with the rule on and violates a safety property with it off.
 *
 * A log is written as the term of each entry: '1 1 2'. `off` is the mutant (the broken rule) to use. On a `Cluster`,
 * `take` removes messages from the network, `arrive` delivers removed messages, `talk` delivers all messages between
 * two servers, and `client` sends a write.
 */
import { appendEntriesRequest } from '../core/messages.ts';
import type { MutantId } from '../mutants/index.ts';
import type { Cluster, ClusterSetup } from './cluster.ts';
import type { SafetyProperty } from './oracles.ts';

export interface SafetyCounterexample {
  readonly off: MutantId;
  readonly violates: SafetyProperty;
  readonly setup: ClusterSetup;
  readonly run: (cluster: Cluster) => void;
}

/** Runs one election with only the given voters. Unlike `Cluster.elect`, it does not retry or throw if it fails. */
export function tryElect(cluster: Cluster, id: number, ...voters: number[]): void {
  cluster.timeout(id);
  cluster.take((sent) => sent.from === id && !voters.includes(sent.to));
  for (const voter of voters) cluster.talk(id, voter);
}

export function write(cluster: Cluster, leader: number, ...followers: number[]): void {
  cluster.client(leader);
  for (const follower of followers) cluster.replicate(leader, follower);
}

export function crashAndRestart(cluster: Cluster, id: number): void {
  cluster.crash(id);
  cluster.restart(id);
}

const THREE_SERVERS: ClusterSetup = { servers: 3 };

export const SAFETY_COUNTEREXAMPLES: readonly SafetyCounterexample[] = [
  {
    off: 'forgetsVote',
    violates: 'Election Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      crashAndRestart(cluster, 2);
      tryElect(cluster, 3, 2);
    },
  },
  {
    off: 'votesTwice',
    violates: 'Election Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      tryElect(cluster, 3, 2);
    },
  },
  {
    off: 'halfIsEnough',
    violates: 'Election Safety',
    setup: { servers: 4 },
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      tryElect(cluster, 3, 4);
    },
  },
  {
    off: 'votesForAnyLog',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      write(cluster, 1, 2);
      tryElect(cluster, 3, 2);
      tryElect(cluster, 3, 2);
    },
  },
  {
    off: 'comparesLength',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      for (let i = 0; i < 2; i++) cluster.client(1);
      cluster.take(() => true);
      tryElect(cluster, 2, 3);
      write(cluster, 2, 3);
      crashAndRestart(cluster, 1);
      tryElect(cluster, 1, 3);
      tryElect(cluster, 1, 3);
    },
  },
  {
    off: 'comparesTerm',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      write(cluster, 1, 2, 3);
      write(cluster, 1, 2);
      tryElect(cluster, 3, 2);
      tryElect(cluster, 3, 2);
    },
  },
  {
    off: 'forgetsTerm',
    violates: 'Election Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      crashAndRestart(cluster, 2);
      tryElect(cluster, 3, 2);
    },
  },
  {
    off: 'losesTail',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      write(cluster, 1, 2);
      crashAndRestart(cluster, 2);
      tryElect(cluster, 3, 2);
      tryElect(cluster, 3, 2);
    },
  },
  {
    off: 'skipsCheckOnHeartbeat',
    violates: 'State Machine Safety',
    setup: { servers: 3, logs: ['1', '1', '1 2'] },
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      write(cluster, 1, 2);
      cluster.take(() => true);
      // S3 loses two elections. S1 is reelected, and its first heartbeat says that index 2 is committed.
      tryElect(cluster, 3, 1);
      tryElect(cluster, 3, 1);
      cluster.elect(1, 2);
      cluster.replicate(1, 3);
    },
  },
  {
    off: 'appendsUnchecked',
    violates: 'Log Matching',
    setup: { servers: 3, logs: ['1 2', '1 2', '1 1'] },
    run: (cluster) => {
      cluster.elect(1, 2);
      write(cluster, 1, 3);
    },
  },
  {
    off: 'commitsOwnEnd',
    violates: 'State Machine Safety',
    setup: { servers: 3, logs: ['1 2', '1', '1'] },
    run: (cluster) => {
      cluster.elect(2, 3);
      write(cluster, 2, 3);
      // A leader that is searching for the last matching entry may send AppendEntries without entries (diss. §3.5).
      cluster.arrive([{ from: 2, to: 1, message: appendEntriesRequest(3, 2, 1, 1, [], 2) }]);
    },
  },
  {
    off: 'keepsConflicts',
    violates: 'State Machine Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      cluster.client(1);
      cluster.take(() => true);
      cluster.elect(2, 3);
      write(cluster, 2, 3);
      write(cluster, 2, 3, 1);
      write(cluster, 2, 3, 1);
    },
  },
  {
    off: 'acceptsOldLeader',
    violates: 'State Machine Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      cluster.client(1);
      const delayedMessages = cluster.take((sent) => sent.from === 1 && sent.to === 3);
      cluster.elect(2, 3);
      write(cluster, 2, 3);
      cluster.arrive(delayedMessages);
      cluster.crash(2);
      crashAndRestart(cluster, 1);
      cluster.elect(3, 1);
      write(cluster, 3, 1);
    },
  },
  {
    off: 'truncatesAlways',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, 2);
      cluster.client(1);
      const delayedMessages = cluster.take((sent) => sent.to === 2);
      cluster.client(1);
      cluster.talk(1, 2);
      cluster.arrive(delayedMessages);
      cluster.crash(1);
      cluster.elect(2, 3);
    },
  },
  {
    off: 'countsLateReplies',
    violates: 'Leader Completeness',
    setup: { servers: 5 },
    run: (cluster) => {
      cluster.elect(1, 2, 3);
      for (let i = 0; i < 2; i++) cluster.client(1);
      cluster.deliver(1, 3);
      const delayedMessages = cluster.take((sent) => sent.from === 3);
      // S2 overwrites S1's two entries. S3 still has them, and its acknowledgment from term 1 is still in flight.
      cluster.elect(2, 4, 5);
      cluster.client(2);
      cluster.replicate(2, 1);
      cluster.elect(1, 4, 5);
      cluster.client(1);
      cluster.arrive(delayedMessages);
      cluster.replicate(1, 4);
      cluster.crash(1);
      crashAndRestart(cluster, 2);
      cluster.elect(2, 3, 5);
    },
  },
  {
    off: 'countsLateVotes',
    violates: 'Election Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      cluster.timeout(1);
      cluster.deliver(1, 2);
      const delayedMessages = cluster.take((sent) => sent.from === 2);
      tryElect(cluster, 1);
      cluster.arrive(delayedMessages);
      tryElect(cluster, 3);
      tryElect(cluster, 3, 2);
    },
  },
  {
    off: 'countsUnwrittenCopy',
    violates: 'Leader Completeness',
    setup: { servers: 3, slowDisks: true },
    run: (cluster) => {
      cluster.timeout(1);
      cluster.flush(1);
      cluster.deliver(1, 2);
      cluster.flush(2);
      cluster.deliver(2, 1);
      cluster.client(1);
      cluster.deliver(1, 2);
      cluster.flush(2);
      cluster.deliver(2, 1);
      crashAndRestart(cluster, 1);
      for (let tries = 0; tries < 2; tries++) cluster.timeout(3);
      cluster.flush(3);
      cluster.deliver(3, 1);
      cluster.flush(1);
      cluster.deliver(1, 3);
    },
  },
  {
    off: 'installsOlder',
    violates: 'State Machine Safety',
    setup: { servers: 3, options: { snapshotParts: 1 } },
    run: (cluster) => {
      cluster.elect(1, 2);
      write(cluster, 1, 2);
      cluster.compact(1);
      cluster.heartbeat(1);
      const delayedMessages = cluster.take((sent) => sent.to === 3);
      // S3 installs a second copy of the snapshot, receives another write, and takes its own snapshot.
      cluster.replicate(1, 3);
      write(cluster, 1, 3, 3);
      cluster.compact(3);
      cluster.arrive(delayedMessages);
    },
  },
  {
    off: 'dropsLogForSnapshot',
    violates: 'Leader Completeness',
    setup: { servers: 3, options: { snapshotParts: 1 } },
    run: (cluster) => {
      cluster.elect(1, 3);
      cluster.take(() => true);
      for (let i = 0; i < 2; i++) cluster.client(1);
      // S3 receives only the first entry, and S2 receives neither yet.
      cluster.arrive(cluster.take((sent) => sent.to === 3).slice(0, 1));
      cluster.deliver(3, 1);
      const entries = cluster.take((sent) => sent.to === 2);
      cluster.compact(1);
      cluster.heartbeat(1);
      const snapshot = cluster.take((sent) => sent.to === 2);
      // S2's acknowledgment commits both entries. Then S2 receives the snapshot that covers only the first.
      cluster.arrive(entries);
      cluster.deliver(2, 1);
      cluster.arrive(snapshot);
      cluster.crash(1);
      tryElect(cluster, 3, 2);
      tryElect(cluster, 3, 2);
    },
  },
];
