/**
 * For each safety rule, a short run that is harmless with the rule on and violates a safety property with it off.
 *
 * A log is written as the term of each entry: '1 1 2'.
 */
import { heartbeatRequest } from './servers.ts';
import type { DisabledRuleId } from '../disabled-rules/index.ts';
import type { Cluster, ClusterSetup } from './cluster.ts';
import type { SafetyProperty } from './oracles.ts';

export interface SafetyCounterexample {
  readonly disabledRule: DisabledRuleId;
  readonly violates: SafetyProperty;
  readonly setup: ClusterSetup;
  readonly run: (cluster: Cluster) => void;
}

/** Runs one election with only the given voters. Unlike `Cluster.elect`, it does not retry or throw if it fails. */
export function tryElect(cluster: Cluster, id: number, { voters }: { voters: readonly number[] }): void {
  cluster.fireElectionTimer(id);
  cluster.removeMessages((sent) => sent.from === id && !voters.includes(sent.to));
  for (const voter of voters) cluster.exchangeMessages(id, voter);
}

export function writeAndReplicate(cluster: Cluster, leader: number, { to }: { to: readonly number[] }): void {
  cluster.sendWrite(leader);
  for (const follower of to) cluster.replicate(leader, follower);
}

export function crashAndRestart(cluster: Cluster, id: number): void {
  cluster.crash(id);
  cluster.restart(id);
}

const THREE_SERVERS: ClusterSetup = { servers: 3 };

export const SAFETY_COUNTEREXAMPLES: readonly SafetyCounterexample[] = [
  {
    disabledRule: 'forgetsVote',
    violates: 'Election Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      crashAndRestart(cluster, 2);
      tryElect(cluster, 3, { voters: [2] });
    },
  },
  {
    // S1 fails its second quorum check, and then votes for S3 in the term that it has won itself.
    disabledRule: 'forgetsVoteOnStepDown',
    violates: 'Election Safety',
    setup: { servers: 3, options: { checkQuorum: true, noop: false } },
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      for (let checks = 0; checks < 2; checks++) cluster.fireElectionTimer(1);
      cluster.removeMessages(() => true);
      tryElect(cluster, 3, { voters: [1] });
    },
  },
  {
    // The cluster grows to five voters. S3 learns of that only from a snapshot, so it still counts three.
    disabledRule: 'keepsOldConfiguration',
    violates: 'Election Safety',
    setup: { servers: 3, newServers: 2 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.changeMembers(1, { voters: [1, 2, 3, 4, 5] });
      for (const follower of [4, 5, 2, 4, 5, 2, 4, 5]) cluster.replicate(1, follower);
      cluster.removeMessages(() => true);
      cluster.compact(1);
      cluster.sendHeartbeats(1);
      for (let chunk = 0; chunk < 4; chunk++) cluster.exchangeMessages(1, 3);
      cluster.removeMessages(() => true);
      tryElect(cluster, 3, { voters: [2] });
      tryElect(cluster, 4, { voters: [1, 5] });
    },
  },
  {
    disabledRule: 'votesTwice',
    violates: 'Election Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      tryElect(cluster, 3, { voters: [2] });
    },
  },
  {
    // Half of the servers count as a majority.
    disabledRule: 'halfIsEnough',
    violates: 'Election Safety',
    setup: { servers: 4 },
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      tryElect(cluster, 3, { voters: [4] });
    },
  },
  {
    disabledRule: 'countsDuplicateVotes',
    violates: 'Election Safety',
    setup: { servers: 5 },
    run: (cluster) => {
      cluster.fireElectionTimer(1);
      cluster.deliver(1, 2);
      const reply = cluster.removeMessages((sent) => sent.from === 2);
      cluster.deliverMessages([...reply, ...reply]);
      tryElect(cluster, 3, { voters: [4, 5] });
    },
  },
  {
    disabledRule: 'votesForAnyLog',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      tryElect(cluster, 3, { voters: [2] });
      tryElect(cluster, 3, { voters: [2] });
    },
  },
  {
    disabledRule: 'comparesLength',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      for (let i = 0; i < 2; i++) cluster.sendWrite(1);
      cluster.removeMessages(() => true);
      tryElect(cluster, 2, { voters: [3] });
      writeAndReplicate(cluster, 2, { to: [3] });
      crashAndRestart(cluster, 1);
      tryElect(cluster, 1, { voters: [3] });
      tryElect(cluster, 1, { voters: [3] });
    },
  },
  {
    disabledRule: 'comparesLengthFirst',
    violates: 'Leader Completeness',
    setup: { servers: 3, logs: ['1 1', '', ''] },
    run: (cluster) => {
      tryElect(cluster, 2, { voters: [3] });
      writeAndReplicate(cluster, 2, { to: [3] });
      tryElect(cluster, 1, { voters: [3] });
      tryElect(cluster, 1, { voters: [3] });
    },
  },
  {
    disabledRule: 'dropsUncommitted',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      tryElect(cluster, 2, { voters: [3] });
    },
  },
  {
    disabledRule: 'comparesTerm',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2, 3] });
      writeAndReplicate(cluster, 1, { to: [2] });
      tryElect(cluster, 3, { voters: [2] });
      tryElect(cluster, 3, { voters: [2] });
    },
  },
  {
    disabledRule: 'forgetsTerm',
    violates: 'Election Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      crashAndRestart(cluster, 2);
      tryElect(cluster, 3, { voters: [2] });
    },
  },
  {
    // A restarted server loses its last log entry.
    disabledRule: 'losesTail',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      crashAndRestart(cluster, 2);
      tryElect(cluster, 3, { voters: [2] });
      tryElect(cluster, 3, { voters: [2] });
    },
  },
  {
    disabledRule: 'skipsCheckOnHeartbeat',
    violates: 'State Machine Safety',
    setup: { servers: 3, logs: ['1', '1', '1 2'] },
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.removeMessages(() => true);
      // S3 loses two elections. S1 is reelected, and its first heartbeat says that index 2 is committed.
      tryElect(cluster, 3, { voters: [1] });
      tryElect(cluster, 3, { voters: [1] });
      cluster.elect(1, { voters: [2] });
      cluster.replicate(1, 3);
    },
  },
  {
    disabledRule: 'appendsUnchecked',
    violates: 'Log Matching',
    setup: { servers: 3, logs: ['1 2', '1 2', '1 1'] },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [3] });
    },
  },
  {
    // A follower advances commitIndex over entries that the request did not check.
    disabledRule: 'commitsToEndOfLog',
    violates: 'State Machine Safety',
    setup: { servers: 3, logs: ['1 2', '1', '1'] },
    run: (cluster) => {
      cluster.elect(2, { voters: [3] });
      writeAndReplicate(cluster, 2, { to: [3] });
      // A leader that is searching for the last matching entry may send AppendEntries without entries (diss. §3.5).
      cluster.deliverMessages([
        {
          from: 2,
          to: 1,
          message: heartbeatRequest({ term: 3, leaderId: 2, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 2 }),
        },
      ]);
    },
  },
  {
    disabledRule: 'keepsConflicts',
    violates: 'State Machine Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      cluster.sendWrite(1);
      cluster.removeMessages(() => true);
      cluster.elect(2, { voters: [3] });
      writeAndReplicate(cluster, 2, { to: [3] });
      writeAndReplicate(cluster, 2, { to: [3, 1] });
      writeAndReplicate(cluster, 2, { to: [3, 1] });
    },
  },
  {
    disabledRule: 'acceptsOldLeader',
    violates: 'State Machine Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      cluster.sendWrite(1);
      const delayedMessages = cluster.removeMessages((sent) => sent.from === 1 && sent.to === 3);
      cluster.elect(2, { voters: [3] });
      writeAndReplicate(cluster, 2, { to: [3] });
      cluster.deliverMessages(delayedMessages);
      cluster.crash(2);
      crashAndRestart(cluster, 1);
      cluster.elect(3, { voters: [1] });
      writeAndReplicate(cluster, 3, { to: [1] });
    },
  },
  {
    disabledRule: 'truncatesAlways',
    violates: 'Leader Completeness',
    setup: THREE_SERVERS,
    run: (cluster) => {
      tryElect(cluster, 1, { voters: [2] });
      cluster.sendWrite(1);
      const delayedMessages = cluster.removeMessages((sent) => sent.to === 2);
      cluster.sendWrite(1);
      cluster.exchangeMessages(1, 2);
      cluster.deliverMessages(delayedMessages);
      cluster.crash(1);
      cluster.elect(2, { voters: [3] });
    },
  },
  {
    disabledRule: 'countsLateReplies',
    violates: 'Leader Completeness',
    setup: { servers: 5 },
    run: (cluster) => {
      cluster.elect(1, { voters: [2, 3] });
      for (let i = 0; i < 2; i++) cluster.sendWrite(1);
      cluster.deliver(1, 3);
      const delayedMessages = cluster.removeMessages((sent) => sent.from === 3);
      // S2 overwrites S1's two entries. S3 still has them, and its acknowledgment from term 1 is still in flight.
      cluster.elect(2, { voters: [4, 5] });
      cluster.sendWrite(2);
      cluster.replicate(2, 1);
      cluster.elect(1, { voters: [4, 5] });
      cluster.sendWrite(1);
      cluster.deliverMessages(delayedMessages);
      cluster.replicate(1, 4);
      cluster.crash(1);
      crashAndRestart(cluster, 2);
      cluster.elect(2, { voters: [3, 5] });
    },
  },
  {
    disabledRule: 'countsLateVotes',
    violates: 'Election Safety',
    setup: THREE_SERVERS,
    run: (cluster) => {
      cluster.fireElectionTimer(1);
      cluster.deliver(1, 2);
      const delayedMessages = cluster.removeMessages((sent) => sent.from === 2);
      tryElect(cluster, 1, { voters: [] });
      cluster.deliverMessages(delayedMessages);
      tryElect(cluster, 3, { voters: [] });
      tryElect(cluster, 3, { voters: [2] });
    },
  },
  {
    // A leader counts its own copy of an entry before that copy is on disk.
    disabledRule: 'countsUnwrittenCopy',
    violates: 'Leader Completeness',
    setup: { servers: 3, slowDisks: true },
    run: (cluster) => {
      cluster.fireElectionTimer(1);
      cluster.flushDisk(1);
      cluster.deliver(1, 2);
      cluster.flushDisk(2);
      cluster.deliver(2, 1);
      cluster.sendWrite(1);
      cluster.deliver(1, 2);
      cluster.flushDisk(2);
      cluster.deliver(2, 1);
      crashAndRestart(cluster, 1);
      for (let tries = 0; tries < 2; tries++) cluster.fireElectionTimer(3);
      cluster.flushDisk(3);
      cluster.deliver(3, 1);
      cluster.flushDisk(1);
      cluster.deliver(1, 3);
    },
  },
  {
    // A follower installs a snapshot that its commitIndex already covers.
    disabledRule: 'installsOlder',
    violates: 'State Machine Safety',
    // The snapshot is sent in one chunk.
    setup: { servers: 3, options: { snapshotParts: 1 } },
    run: (cluster) => {
      cluster.elect(1, { voters: [2] });
      writeAndReplicate(cluster, 1, { to: [2] });
      cluster.compact(1);
      cluster.sendHeartbeats(1);
      const delayedMessages = cluster.removeMessages((sent) => sent.to === 3);
      // S3 installs a second copy of the snapshot, receives another write, and takes its own snapshot.
      cluster.replicate(1, 3);
      writeAndReplicate(cluster, 1, { to: [3, 3] });
      cluster.compact(3);
      cluster.deliverMessages(delayedMessages);
    },
  },
  {
    disabledRule: 'dropsLogForSnapshot',
    violates: 'Leader Completeness',
    setup: { servers: 3, options: { snapshotParts: 1 } },
    run: (cluster) => {
      cluster.elect(1, { voters: [3] });
      cluster.removeMessages(() => true);
      for (let i = 0; i < 2; i++) cluster.sendWrite(1);
      // S3 receives only the first entry, and S2 receives neither yet.
      cluster.deliverMessages(cluster.removeMessages((sent) => sent.to === 3).slice(0, 1));
      cluster.deliver(3, 1);
      const entries = cluster.removeMessages((sent) => sent.to === 2);
      cluster.compact(1);
      cluster.sendHeartbeats(1);
      const snapshot = cluster.removeMessages((sent) => sent.to === 2);
      // S2's acknowledgment commits both entries. Then S2 receives the snapshot that covers only the first.
      cluster.deliverMessages(entries);
      cluster.deliver(2, 1);
      cluster.deliverMessages(snapshot);
      cluster.crash(1);
      tryElect(cluster, 3, { voters: [2] });
      tryElect(cluster, 3, { voters: [2] });
    },
  },
];
