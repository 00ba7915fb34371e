/** InstallSnapshot at the receiver (Figure 13): gathers the parts, and begins anew from what they say. */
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

const SIGN_OF_LIFE = actedReport('SN-4');
const PART_TAKEN = actedReport('SN-5');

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
  report(turn, SIGN_OF_LIFE);
  restartElectionTimer(turn, options);
  const { commitIndex } = turn.server.volatile;
  if (!rules.installs(lastIncludedIndex, commitIndex)) {
    report(turn, rejectedReport('SN-6', { lastIncludedIndex, commitIndex }));
    acknowledge(turn, from, request, options);
  } else if (rules.keepsLog(turn.server.persistent.log, lastIncludedIndex, lastIncludedTerm)) {
    // What the snapshot covers is committed and lies in this log: it is applied from there.
    report(turn, actedReportWithFacts('SN-7', { lastIncludedIndex }));
    commitTo(turn, Math.max(commitIndex, lastIncludedIndex), options);
    acknowledge(turn, from, request, options);
  } else {
    gather(turn, from, request, options);
  }
}

/**
 * SN-5: only the part that comes next is taken; the first of another snapshot begins anew. One that comes twice, or too
 * early, changes nothing, and the answer says how much is here.
 */
function gather(turn: Turn, from: ServerId, request: InstallSnapshotRequest, options: Options): void {
  const { lastIncludedIndex, lastIncludedTerm, lastConfig, offset, done } = request;
  const { role } = turn.server.volatile;
  if (role.name !== 'follower') return;
  const before = partsOf(role.receiving ?? null, request);
  if (!options.rules.takesPart(offset, before.length)) {
    report(turn, rejectedReport('SN-5', { offset, received: before.length }));
    ask(turn, from, request, before.length, options);
    return;
  }
  report(turn, PART_TAKEN);
  const data = before + request.data;
  if (done) {
    install(turn, { index: lastIncludedIndex, term: lastIncludedTerm, lastConfig, data }, options);
    acknowledge(turn, from, request, options);
  } else {
    changeRole(turn, followerOf(role.hearsLeader === true, { lastIncludedIndex, lastIncludedTerm, data }));
    ask(turn, from, request, data.length, options);
  }
}

/** What has arrived of this very snapshot. */
function partsOf(receiving: Receiving | null, { lastIncludedIndex, lastIncludedTerm }: InstallSnapshotRequest): string {
  const same = receiving?.lastIncludedIndex === lastIncludedIndex && receiving.lastIncludedTerm === lastIncludedTerm;
  return same ? receiving.data : '';
}

/** SN-8: the log conflicts with the snapshot or ends before it, so all of it goes. */
function install(turn: Turn, snapshot: Snapshot, options: Options): void {
  report(turn, actedReportWithFacts('SN-8', { lastIncludedIndex: snapshot.index }));
  const stood = canCampaign(turn.server, options);
  changeLog(turn, logAfter(snapshot));
  changeCommitment(turn, snapshot.index, snapshot.index);
  emit(turn, { type: 'restore', snapshot });
  // The timer of who stood before runs already (SN-4).
  if (canCampaign(turn.server, options) !== stood) syncElectionTimer(turn, options);
}

/** So much is here, and the rest is missing. */
function ask(turn: Turn, to: ServerId, request: InstallSnapshotRequest, received: number, options: Options): void {
  const { currentTerm } = turn.server.persistent;
  sendAfterTermWrite(turn, to, installSnapshotResponse(currentTerm, request, received, false), options);
}

/** PS-3: "all up to lastIncludedIndex is here" is said when the disk has it. Parts of it are needed no more. */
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
