/** The InstallSnapshot handler (Figure 13): collects the chunks and installs the snapshot. */
import { acceptLeader } from '../replication/follower.ts';
import { commitTo } from '../replication/commitment.ts';
import { changeLog, sendAcknowledgment, sendAfterTermWrite } from '../core/durability.ts';
import { syncElectionTimer, restartElectionTimer, canCampaign } from '../roles/election-timer.ts';
import { actedReport, actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { logFromSnapshot, type Snapshot } from '../core/log.ts';
import { installSnapshotResponse, type InstallSnapshotRequest } from '../core/messages.ts';
import { createFollowerRole } from '../core/state.ts';
import { changeCommitAndApplied, changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import type { Options, Receiving, ServerId } from '../core/types.ts';

const LEADER_ACCEPTED = actedReport('SN-4');
const CHUNK_ACCEPTED = actedReport('SN-5');

export function handleInstallSnapshotRequest(
  context: StepContext,
  from: ServerId,
  request: InstallSnapshotRequest,
  options: Options,
): void {
  const { rules } = options;
  const { term, lastIncludedIndex, lastIncludedTerm } = request;
  const { currentTerm } = context.server.persistent;
  if (rules.refusesOldLeader(term, currentTerm)) {
    addReport(context, rejectedReport('SN-4', { term, currentTerm }));
    // The reply says that no data was received, nothing was installed, and the request's term is stale.
    sendAfterTermWrite(context, from, installSnapshotResponse(currentTerm, request, 0, false, true), options);
    return;
  }
  if (!acceptLeader(context, request, options)) return;
  addReport(context, LEADER_ACCEPTED);
  restartElectionTimer(context, options);
  const { commitIndex } = context.server.volatile;
  if (!rules.installs(lastIncludedIndex, commitIndex)) {
    addReport(context, rejectedReport('SN-6', { lastIncludedIndex, commitIndex }));
    acknowledge(context, from, request, options);
  } else if (rules.keepsLog(context.server.persistent.log, lastIncludedIndex, lastIncludedTerm)) {
    // The covered entries are committed and already in this log, so apply them from the log.
    addReport(context, actedReportWithFacts('SN-7', { lastIncludedIndex }));
    commitTo(context, Math.max(commitIndex, lastIncludedIndex), options);
    acknowledge(context, from, request, options);
  } else {
    receiveChunk(context, from, request, options);
  }
}

/**
 * SN-5: accepts only the next chunk in order. The first chunk of a different snapshot starts over. A duplicate or early
 * chunk changes nothing, and the reply says how much data has been received.
 */
function receiveChunk(context: StepContext, from: ServerId, request: InstallSnapshotRequest, options: Options): void {
  const { lastIncludedIndex, lastIncludedTerm, lastConfig, offset, done } = request;
  const { role } = context.server.volatile;
  if (role.name !== 'follower') return;
  const earlierData = receivedData(role.receiving ?? null, request);
  // `takesPart` checks that the chunk starts where the received data ends.
  if (!options.rules.takesPart(offset, earlierData.length)) {
    addReport(context, rejectedReport('SN-5', { offset, received: earlierData.length }));
    requestNextChunk(context, from, request, earlierData.length, options);
    return;
  }
  addReport(context, CHUNK_ACCEPTED);
  const data = earlierData + request.data;
  if (done) {
    install(context, { index: lastIncludedIndex, term: lastIncludedTerm, lastConfig, data }, options);
    acknowledge(context, from, request, options);
  } else {
    // `hearsLeader` is whether the follower has heard from its leader recently. It stays unchanged.
    changeRole(context, createFollowerRole(role.hearsLeader === true, { lastIncludedIndex, lastIncludedTerm, data }));
    requestNextChunk(context, from, request, data.length, options);
  }
}

/** Returns the data received so far for the request's snapshot. */
function receivedData(
  receiving: Receiving | null,
  { lastIncludedIndex, lastIncludedTerm }: InstallSnapshotRequest,
): string {
  const isSameSnapshot =
    receiving?.lastIncludedIndex === lastIncludedIndex && receiving.lastIncludedTerm === lastIncludedTerm;
  return isSameSnapshot ? receiving.data : '';
}

/** Whether a report says that a snapshot has replaced the whole log. */
export const isLogDiscard = ({ rule }: Fired): boolean => rule === 'SN-8';

/** SN-8: the log conflicts with the snapshot or ends before it, so discard the whole log. */
function install(context: StepContext, snapshot: Snapshot, options: Options): void {
  addReport(context, actedReportWithFacts('SN-8', { lastIncludedIndex: snapshot.index }));
  const couldCampaign = canCampaign(context.server, options);
  changeLog(context, logFromSnapshot(snapshot));
  changeCommitAndApplied(context, snapshot.index, snapshot.index);
  emitEffect(context, { type: 'restore', snapshot });
  // If the server could already start elections, this request has reset its timer (SN-4).
  if (canCampaign(context.server, options) !== couldCampaign) syncElectionTimer(context, options);
}

/** Replies that the snapshot is incomplete, with the amount received so far. */
function requestNextChunk(
  context: StepContext,
  to: ServerId,
  request: InstallSnapshotRequest,
  received: number,
  options: Options,
): void {
  const { currentTerm } = context.server.persistent;
  sendAfterTermWrite(context, to, installSnapshotResponse(currentTerm, request, received, false), options);
}

/** PS-3: once the state is on disk, replies that the snapshot is installed or not needed. Drops obsolete chunks. */
function acknowledge(context: StepContext, to: ServerId, request: InstallSnapshotRequest, options: Options): void {
  const { persistent, volatile } = context.server;
  const { lastIncludedIndex, offset, data } = request;
  const { role } = volatile;
  if (role.name === 'follower' && role.receiving && role.receiving.lastIncludedIndex <= lastIncludedIndex) {
    changeRole(context, createFollowerRole(role.hearsLeader === true, null));
  }
  const response = installSnapshotResponse(persistent.currentTerm, request, offset + data.length, true);
  sendAcknowledgment(context, to, response, options);
}
