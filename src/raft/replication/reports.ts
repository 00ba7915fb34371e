/**
 * What log replication reports to the user, and how to recognize those reports. A report names a Raft rule by its id,
 * and says whether the rule took effect or rejected something. Nothing here affects the protocol.
 */
import { lastIndex, termAt } from '../core/log.ts';
import type { AppendEntriesRequest } from '../core/messages.ts';
import { countQuorum, hasQuorum, type Quorum, type QuorumCount, withJointConsensusGroup } from '../core/quorum.ts';
import { type Facts, reporterOf, reportRejected, reportTookEffect, type RuleReport } from '../core/reports.ts';
import type { StepContext } from '../core/step-context.ts';
import type { Index, Leader, ServerId } from '../core/types.ts';

// The receiver of AppendEntries

export const convertedToFollower = reporterOf('RO-2');
export const logMatch = reporterOf('AE-2');
export const entriesAppended = reporterOf('AE-4');
export const commitIndexUpdated = reporterOf('AE-5');
export const duplicateEntries = reporterOf('AE-8');

export function staleAppendEntries(context: StepContext, { term }: AppendEntriesRequest): void {
  reportRejected(context, 'AE-1', { term, currentTerm: context.server.persistent.currentTerm });
}

/** A leader received a request from another leader of its own term. */
export function secondLeader(context: StepContext, request: Pick<AppendEntriesRequest, 'term' | 'leaderId'>): void {
  reportRejected(context, 'RO-2', { leaderId: request.leaderId, term: request.term });
}

export function logMismatch(context: StepContext, { prevLogIndex, prevLogTerm }: AppendEntriesRequest): void {
  const { log } = context.server.persistent;
  const ownTerm = termAt(log, prevLogIndex);
  reportRejected(context, 'AE-2', { prevLogIndex, prevLogTerm, ownTerm, ownLastIndex: lastIndex(log) });
}

export function entriesDeleted(context: StepContext, conflictIndex: Index): void {
  reportTookEffect(context, 'AE-3', { from: conflictIndex, to: lastIndex(context.server.persistent.log) });
}

export function lowerLeaderCommit(context: StepContext, leaderCommit: Index): void {
  reportRejected(context, 'CM-3', { leaderCommit, commitIndex: context.server.volatile.commitIndex });
}

/** Whether a report says that AppendEntries failed the consistency check. */
export const isLogMismatch = ({ rule, verdict }: RuleReport): boolean => rule === 'AE-2' && verdict === 'rejected';

/** Whether a report says that the consistency check succeeded. */
export const isLogMatch = ({ rule, verdict }: RuleReport): boolean => rule === 'AE-2' && verdict === 'tookEffect';

// The sender of AppendEntries

export const heartbeatsSent = reporterOf('AE-6');
export const entriesSent = reporterOf('LR-3');
export const matchIndexUpdated = reporterOf('LR-4');
export const nextIndexDecremented = reporterOf('LR-5');
export const termSkipped = reporterOf('LR-6'); // Fast log backtracking

export function rejectionIgnored(context: StepContext, prevLogIndex: Index, nextIndex: Index): void {
  reportRejected(context, 'LR-5', { prevLogIndex, nextIndex });
}

export function responseFromRemovedServer(context: StepContext, server: ServerId): void {
  reportRejected(context, 'MC-8', { server });
}

// Commitment

export const ownReplicaCounted = reporterOf('PS-3');
export const entriesApplied = reporterOf('AP-1');
const earlierTermsCommitted = reporterOf('CM-2');

/** Call this before commitIndex changes. */
export function commitIndexAdvanced(context: StepContext, quorum: Quorum, newCommitIndex: Index): void {
  const { currentTerm, log } = context.server.persistent;
  const from = context.server.volatile.commitIndex + 1;
  const count = countReplicas(context, quorum, newCommitIndex);
  const facts = { from, to: newCommitIndex, copies: count.agreedCount, needed: count.needed };
  reportTookEffect(context, 'CM-1', withJointConsensusGroup(facts, quorum, count));
  if (termAt(log, from) < currentTerm) earlierTermsCommitted(context);
}

/**
 * Reports why commitIndex stayed the same when a server's matchIndex grew from `oldMatch` to `newMatch`. The report is
 * about `majorityIndex`, the highest entry on a majority, if that entry has only now reached the majority. Otherwise,
 * it is about the entry at `newMatch`.
 */
export function commitIndexUnchanged(
  context: StepContext,
  quorum: Quorum,
  majorityIndex: Index,
  { oldMatch, newMatch }: { readonly oldMatch: Index; readonly newMatch: Index },
): void {
  const { currentTerm, log } = context.server.persistent;
  const index = majorityIndex > Math.max(oldMatch, context.server.volatile.commitIndex) ? majorityIndex : newMatch;
  const count = countReplicas(context, quorum, index);
  const { agreedCount: copies, needed } = count;
  const facts: Facts = hasQuorum(count)
    ? { index, term: termAt(log, index), copies, needed, currentTerm }
    : { index, copies, needed };
  reportRejected(context, 'CM-1', withJointConsensusGroup(facts, quorum, count));
}

function countReplicas(context: StepContext, quorum: Quorum, index: Index): QuorumCount {
  const { matchIndex } = context.server.volatile.role as Leader;
  return countQuorum(quorum, (server) => matchIndex[server]! >= index);
}

/** Whether a report comes from a leader counting the replicas of an entry. The three outcomes follow below. */
export const isReplicaCountReport = ({ rule }: RuleReport): boolean => rule === 'CM-1';

/** Whether the leader advanced commitIndex. */
export const advancesCommitIndex = (report: RuleReport): boolean =>
  isReplicaCountReport(report) && report.verdict === 'tookEffect';

/** Whether the entry is not on a majority yet. */
export const lacksMajority = (report: RuleReport): boolean =>
  isReplicaCountReport(report) && report.verdict === 'rejected' && report.facts['currentTerm'] === undefined;

/** Whether the entry is on a majority but is from an earlier term (Figure 8). */
export const lacksOwnTermEntry = (report: RuleReport): boolean =>
  isReplicaCountReport(report) && report.verdict === 'rejected' && report.facts['currentTerm'] !== undefined;
