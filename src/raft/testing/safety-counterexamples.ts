/** For each safety rule, a short run that is harmless with the rule on and violates a safety property with it off. */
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

const THREE: ClusterSetup = { servers: 3 };

export const SAFETY_COUNTEREXAMPLES: readonly SafetyCounterexample[] = [
  {
    off: 'forgetsVote',
    violates: 'Election Safety',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      crashAndRestart(c, 2);
      tryElect(c, 3, 2);
    },
  },
  {
    off: 'votesTwice',
    violates: 'Election Safety',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      tryElect(c, 3, 2);
    },
  },
  {
    off: 'halfIsEnough',
    violates: 'Election Safety',
    setup: { servers: 4 },
    run: (c) => {
      tryElect(c, 1, 2);
      tryElect(c, 3, 4);
    },
  },
  {
    off: 'votesForAnyLog',
    violates: 'Leader Completeness',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      write(c, 1, 2);
      tryElect(c, 3, 2);
      tryElect(c, 3, 2);
    },
  },
  {
    off: 'comparesLength',
    violates: 'Leader Completeness',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      for (let i = 0; i < 2; i++) c.client(1);
      c.take(() => true);
      tryElect(c, 2, 3);
      write(c, 2, 3);
      crashAndRestart(c, 1);
      tryElect(c, 1, 3);
      tryElect(c, 1, 3);
    },
  },
  {
    off: 'comparesTerm',
    violates: 'Leader Completeness',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      write(c, 1, 2, 3);
      write(c, 1, 2);
      tryElect(c, 3, 2);
      tryElect(c, 3, 2);
    },
  },
  {
    off: 'forgetsTerm',
    violates: 'Election Safety',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      crashAndRestart(c, 2);
      tryElect(c, 3, 2);
    },
  },
  {
    off: 'losesTail',
    violates: 'Leader Completeness',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      write(c, 1, 2);
      crashAndRestart(c, 2);
      tryElect(c, 3, 2);
      tryElect(c, 3, 2);
    },
  },
  {
    off: 'skipsCheckOnHeartbeat',
    violates: 'State Machine Safety',
    setup: { servers: 3, logs: ['1', '1', '1 2'] },
    run: (c) => {
      tryElect(c, 1, 2);
      write(c, 1, 2);
      c.take(() => true);
      // S3 loses two elections. S1 is reelected, and its first heartbeat says that index 2 is committed.
      tryElect(c, 3, 1);
      tryElect(c, 3, 1);
      c.elect(1, 2);
      c.replicate(1, 3);
    },
  },
  {
    off: 'appendsUnchecked',
    violates: 'Log Matching',
    setup: { servers: 3, logs: ['1 2', '1 2', '1 1'] },
    run: (c) => {
      c.elect(1, 2);
      write(c, 1, 3);
    },
  },
  {
    off: 'commitsOwnEnd',
    violates: 'State Machine Safety',
    setup: { servers: 3, logs: ['1 2', '1', '1'] },
    run: (c) => {
      c.elect(2, 3);
      write(c, 2, 3);
      // A leader that is searching for the last matching entry may send AppendEntries without entries (diss. §3.5).
      c.arrive([{ from: 2, to: 1, message: appendEntriesRequest(3, 2, 1, 1, [], 2) }]);
    },
  },
  {
    off: 'keepsConflicts',
    violates: 'State Machine Safety',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      c.client(1);
      c.take(() => true);
      c.elect(2, 3);
      write(c, 2, 3);
      write(c, 2, 3, 1);
      write(c, 2, 3, 1);
    },
  },
  {
    off: 'acceptsOldLeader',
    violates: 'State Machine Safety',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      c.client(1);
      const late = c.take((sent) => sent.from === 1 && sent.to === 3);
      c.elect(2, 3);
      write(c, 2, 3);
      c.arrive(late);
      c.crash(2);
      crashAndRestart(c, 1);
      c.elect(3, 1);
      write(c, 3, 1);
    },
  },
  {
    off: 'truncatesAlways',
    violates: 'Leader Completeness',
    setup: THREE,
    run: (c) => {
      tryElect(c, 1, 2);
      c.client(1);
      const late = c.take((sent) => sent.to === 2);
      c.client(1);
      c.talk(1, 2);
      c.arrive(late);
      c.crash(1);
      c.elect(2, 3);
    },
  },
  {
    off: 'countsLateReplies',
    violates: 'Leader Completeness',
    setup: { servers: 5 },
    run: (c) => {
      c.elect(1, 2, 3);
      for (let i = 0; i < 2; i++) c.client(1);
      c.deliver(1, 3);
      const late = c.take((sent) => sent.from === 3);
      // S2 overwrites S1's two entries. S3 still has them, and its acknowledgment from term 1 is still in flight.
      c.elect(2, 4, 5);
      c.client(2);
      c.replicate(2, 1);
      c.elect(1, 4, 5);
      c.client(1);
      c.arrive(late);
      c.replicate(1, 4);
      c.crash(1);
      crashAndRestart(c, 2);
      c.elect(2, 3, 5);
    },
  },
  {
    off: 'countsLateVotes',
    violates: 'Election Safety',
    setup: THREE,
    run: (c) => {
      c.timeout(1);
      c.deliver(1, 2);
      const late = c.take((sent) => sent.from === 2);
      tryElect(c, 1);
      c.arrive(late);
      tryElect(c, 3);
      tryElect(c, 3, 2);
    },
  },
  {
    off: 'countsUnwrittenCopy',
    violates: 'Leader Completeness',
    setup: { servers: 3, slowDisks: true },
    run: (c) => {
      c.timeout(1);
      c.flush(1);
      c.deliver(1, 2);
      c.flush(2);
      c.deliver(2, 1);
      c.client(1);
      c.deliver(1, 2);
      c.flush(2);
      c.deliver(2, 1);
      crashAndRestart(c, 1);
      for (let tries = 0; tries < 2; tries++) c.timeout(3);
      c.flush(3);
      c.deliver(3, 1);
      c.flush(1);
      c.deliver(1, 3);
    },
  },
  {
    off: 'installsOlder',
    violates: 'State Machine Safety',
    setup: { servers: 3, options: { snapshotParts: 1 } },
    run: (c) => {
      c.elect(1, 2);
      write(c, 1, 2);
      c.compact(1);
      c.heartbeat(1);
      const late = c.take((sent) => sent.to === 3);
      // S3 installs a second copy of the snapshot, receives another write, and takes its own snapshot.
      c.replicate(1, 3);
      write(c, 1, 3, 3);
      c.compact(3);
      c.arrive(late);
    },
  },
  {
    off: 'dropsLogForSnapshot',
    violates: 'Leader Completeness',
    setup: { servers: 3, options: { snapshotParts: 1 } },
    run: (c) => {
      c.elect(1, 3);
      c.take(() => true);
      for (let i = 0; i < 2; i++) c.client(1);
      // S3 receives only the first entry, and S2 receives neither yet.
      c.arrive(c.take((sent) => sent.to === 3).slice(0, 1));
      c.deliver(3, 1);
      const entries = c.take((sent) => sent.to === 2);
      c.compact(1);
      c.heartbeat(1);
      const snapshot = c.take((sent) => sent.to === 2);
      // S2's acknowledgment commits both entries. Then S2 receives the snapshot that covers only the first.
      c.arrive(entries);
      c.deliver(2, 1);
      c.arrive(snapshot);
      c.crash(1);
      tryElect(c, 3, 2);
      tryElect(c, 3, 2);
    },
  },
];
