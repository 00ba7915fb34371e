/** The InstallSnapshot handler (Figure 13): collects the chunks and installs the snapshot. */
import { acceptLeader } from '../replication/follower.ts';
import { commitTo } from '../replication/commitment.ts';
import { changeLog, sendAcknowledgment, sendAfterTermWrite } from '../core/durability.ts';
import { syncElectionTimer, restartElectionTimer, canCampaign } from '../roles/election-timer.ts';
import { actedReport, actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { logAfter, type Snapshot } from '../core/log.ts';
import { installSnapshotResponse, type InstallSnapshotRequest } from '../core/messages.ts';
import { followerOf } from '../core/state.ts';
import { changeCommitment, changeRole, emit, report, type Turn } from '../core/turn.ts';
import type { Options, Receiving, ServerId } from '../core/types.ts';

const LEADER_ACCEPTED = actedReport('SN-4');
const CHUNK_ACCEPTED = actedReport('SN-5');

export function handleInstallSnapshotRequest(
  turn: Turn,
  from: ServerId,
  request: InstallSnapshotRequest,
  options: Options,
): void {
  const { rules } = options;
  const { term, lastIncludedIndex, lastIncludedTerm } = request;
  const { currentTerm } = turn.server.persistent;
  if (rules.refusesOldLeader(term, currentTerm)) {
    report(turn, rejectedReport('SN-4', { term, currentTerm }));
    sendAfterTermWrite(turn, from, installSnapshotResponse(currentTerm, request, 0, false, true), options);
    return;
  }
  if (!acceptLeader(turn, request, options)) return;
  report(turn, LEADER_ACCEPTED);
  restartElectionTimer(turn, options);
  const { commitIndex } = turn.server.volatile;
  if (!rules.installs(lastIncludedIndex, commitIndex)) {
    report(turn, rejectedReport('SN-6', { lastIncludedIndex, commitIndex }));
    acknowledge(turn, from, request, options);
  } else if (rules.keepsLog(turn.server.persistent.log, lastIncludedIndex, lastIncludedTerm)) {
    // The covered entries are committed and already in this log, so apply them from the log.
    report(turn, actedReportWithFacts('SN-7', { lastIncludedIndex }));
    commitTo(turn, Math.max(commitIndex, lastIncludedIndex), options);
    acknowledge(turn, from, request, options);
  } else {
    receiveChunk(turn, from, request, options);
  }
}

/**
 * SN-5: accepts only the next chunk in order. The first chunk of a different snapshot starts over. A duplicate or early
 * chunk changes nothing, and the reply says how much data has been received.
 */
function receiveChunk(turn: Turn, from: ServerId, request: InstallSnapshotRequest, options: Options): void {
  const { lastIncludedIndex, lastIncludedTerm, lastConfig, offset, done } = request;
  const { role } = turn.server.volatile;
  if (role.name !== 'follower') return;
  const earlierData = receivedData(role.receiving ?? null, request);
  if (!options.rules.takesPart(offset, earlierData.length)) {
    report(turn, rejectedReport('SN-5', { offset, received: earlierData.length }));
    requestNextChunk(turn, from, request, earlierData.length, options);
    return;
  }
  report(turn, CHUNK_ACCEPTED);
  const data = earlierData + request.data;
  if (done) {
    install(turn, { index: lastIncludedIndex, term: lastIncludedTerm, lastConfig, data }, options);
    acknowledge(turn, from, request, options);
  } else {
    changeRole(turn, followerOf(role.hearsLeader === true, { lastIncludedIndex, lastIncludedTerm, data }));
    requestNextChunk(turn, from, request, data.length, options);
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

/** SN-8: the log conflicts with the snapshot or ends before it, so discard the whole log. */
function install(turn: Turn, snapshot: Snapshot, options: Options): void {
  report(turn, actedReportWithFacts('SN-8', { lastIncludedIndex: snapshot.index }));
  const couldCampaign = canCampaign(turn.server, options);
  changeLog(turn, logAfter(snapshot));
  changeCommitment(turn, snapshot.index, snapshot.index);
  emit(turn, { type: 'restore', snapshot });
  // If the server could already start elections, this request has reset its timer (SN-4).
  if (canCampaign(turn.server, options) !== couldCampaign) syncElectionTimer(turn, options);
}

/** Replies that the snapshot is incomplete, with the amount received so far. */
function requestNextChunk(
  turn: Turn,
  to: ServerId,
  request: InstallSnapshotRequest,
  received: number,
  options: Options,
): void {
  const { currentTerm } = turn.server.persistent;
  sendAfterTermWrite(turn, to, installSnapshotResponse(currentTerm, request, received, false), options);
}

/** PS-3: once the state is on disk, replies that the follower covers lastIncludedIndex. Drops obsolete chunks. */
function acknowledge(turn: Turn, to: ServerId, request: InstallSnapshotRequest, options: Options): void {
  const { persistent, volatile } = turn.server;
  const { lastIncludedIndex, offset, data } = request;
  const { role } = volatile;
  if (role.name === 'follower' && role.receiving && role.receiving.lastIncludedIndex <= lastIncludedIndex) {
    changeRole(turn, followerOf(role.hearsLeader === true, null));
  }
  const response = installSnapshotResponse(persistent.currentTerm, request, offset + data.length, true);
  sendAcknowledgment(turn, to, response, options);
}
