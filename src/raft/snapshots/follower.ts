/** The InstallSnapshot handler (Figure 13): collects the chunks and installs the snapshot. */
import { latestConfiguration } from '../core/configuration.ts';
import { changeLog, sendAfterLogWrite, sendAfterTermWrite } from '../core/durability.ts';
import { type Log, logFromSnapshot, type Snapshot, termAt } from '../core/log.ts';
import { type InstallSnapshotRequest, installSnapshotResponse } from '../core/messages.ts';
import { activeRules } from '../core/rules.ts';
import { createFollowerRole, isFollowerInContact, partialSnapshotOf } from '../core/state.ts';
import { changeCommitAndApplied, changeRole, emitEffect, type StepContext } from '../core/step-context.ts';
import type { Configuration, Index, PartialSnapshot, ServerId, Term } from '../core/types.ts';
import { commitAndApply } from '../replication/commitment.ts';
import { APPEND_ENTRIES_RULES, followLeader } from '../replication/follower.ts';
import { canCampaign, resetElectionTimer, syncElectionTimer } from '../roles/election-timer.ts';
import * as report from './reports.ts';

export const INSTALL_SNAPSHOT_RULES = {
  /** Rule SN-6: a follower needs a snapshot only if it extends past the follower's commitIndex. */
  extendsPastCommitIndex: (lastIncludedIndex: Index, commitIndex: Index): boolean => lastIncludedIndex > commitIndex,
  /** SN-7: if the log contains the snapshot's last included entry, the follower keeps the entries that follow it. */
  containsLastIncludedEntry: (log: Log, lastIncludedIndex: Index, lastIncludedTerm: Term): boolean =>
    termAt(log, lastIncludedIndex) === lastIncludedTerm,
  /** SN-5: a chunk must start where the data received so far ends. */
  isNextChunk: (offset: number, receivedLength: number): boolean => offset === receivedLength,
  /** "Reset state machine using snapshot contents (and load snapshot's cluster configuration)" (Figure 13, SN-8). */
  configurationAfterInstall: (lastConfig: Configuration, _ownConfiguration: Configuration): Configuration => lastConfig,
};

export function handleInstallSnapshotRequest(
  context: StepContext,
  from: ServerId,
  request: InstallSnapshotRequest,
): void {
  const rules = activeRules(INSTALL_SNAPSHOT_RULES, context.options);
  const { term, lastIncludedIndex, lastIncludedTerm } = request;
  const { currentTerm } = context.server.persistent;
  if (activeRules(APPEND_ENTRIES_RULES, context.options).isStaleRequest(term, currentTerm)) {
    report.staleRequest(context, request);
    sendAfterTermWrite(context, from, installSnapshotResponse(currentTerm, request, { oldTerm: true }));
    return;
  }
  if (!followLeader(context, request)) return;
  report.leaderAccepted(context);
  resetElectionTimer(context);
  const { commitIndex } = context.server.volatile;
  if (!rules.extendsPastCommitIndex(lastIncludedIndex, commitIndex)) {
    report.snapshotNotNeeded(context, lastIncludedIndex);
    acknowledge(context, from, request);
  } else if (rules.containsLastIncludedEntry(context.server.persistent.log, lastIncludedIndex, lastIncludedTerm)) {
    // The covered entries are committed and already in this log, so apply them from the log.
    report.logKept(context, lastIncludedIndex);
    commitAndApply(context, Math.max(commitIndex, lastIncludedIndex));
    acknowledge(context, from, request);
  } else {
    receiveChunk(context, from, request);
  }
}

/**
 * SN-5: accepts only the next chunk in order. The first chunk of a different snapshot starts over. A duplicate or early
 * chunk changes nothing, and the reply says how much data has been received.
 */
function receiveChunk(context: StepContext, from: ServerId, request: InstallSnapshotRequest): void {
  const rules = activeRules(INSTALL_SNAPSHOT_RULES, context.options);
  const { lastIncludedIndex, lastIncludedTerm, offset, done } = request;
  const { role } = context.server.volatile;
  if (role.name !== 'follower') return;
  const earlierData = receivedData(partialSnapshotOf(role), request);
  if (!rules.isNextChunk(offset, earlierData.length)) {
    report.chunkOutOfOrder(context, offset, earlierData.length);
    requestNextChunk(context, from, request, earlierData.length);
    return;
  }
  report.chunkAccepted(context);
  const data = earlierData + request.data;
  if (done) {
    const ownConfiguration = latestConfiguration(context.server.persistent.log, context.options);
    const lastConfig = rules.configurationAfterInstall(request.lastConfig, ownConfiguration);
    install(context, { index: lastIncludedIndex, term: lastIncludedTerm, lastConfig, data });
    acknowledge(context, from, request);
  } else {
    changeRole(context, createFollowerRole(isFollowerInContact(role), { lastIncludedIndex, lastIncludedTerm, data }));
    requestNextChunk(context, from, request, data.length);
  }
}

/** Returns the data received so far for the request's snapshot. */
function receivedData(
  partial: PartialSnapshot | null,
  { lastIncludedIndex, lastIncludedTerm }: InstallSnapshotRequest,
): string {
  const isSameSnapshot =
    partial?.lastIncludedIndex === lastIncludedIndex && partial.lastIncludedTerm === lastIncludedTerm;
  return isSameSnapshot ? partial.data : '';
}

/** SN-8: the log conflicts with the snapshot or ends before it, so discard the whole log. */
function install(context: StepContext, snapshot: Snapshot): void {
  report.logDiscarded(context, snapshot.index);
  const couldCampaign = canCampaign(context.server, context.options);
  changeLog(context, logFromSnapshot(snapshot));
  changeCommitAndApplied(context, snapshot.index, snapshot.index);
  emitEffect(context, { type: 'restore', snapshot });
  // The snapshot's configuration can change whether the server may start elections, and so whether it needs an election
  // timer. If that is unchanged, the handler has already reset the timer (rule SN-4).
  if (canCampaign(context.server, context.options) !== couldCampaign) syncElectionTimer(context);
}

/** Replies that the snapshot is incomplete, with the amount received so far. */
function requestNextChunk(context: StepContext, to: ServerId, request: InstallSnapshotRequest, received: number): void {
  const { currentTerm } = context.server.persistent;
  sendAfterTermWrite(context, to, installSnapshotResponse(currentTerm, request, { received }));
}

/** PS-3: once the state is on disk, replies that the snapshot is installed or not needed. Drops obsolete chunks. */
function acknowledge(context: StepContext, to: ServerId, request: InstallSnapshotRequest): void {
  const { persistent, volatile } = context.server;
  const { lastIncludedIndex, offset, data } = request;
  const { role } = volatile;
  const partial = partialSnapshotOf(role);
  if (partial !== null && partial.lastIncludedIndex <= lastIncludedIndex) {
    changeRole(context, createFollowerRole(isFollowerInContact(role), null));
  }
  const response = installSnapshotResponse(persistent.currentTerm, request, {
    received: offset + data.length,
    installed: true,
  });
  sendAfterLogWrite(context, to, response);
}
