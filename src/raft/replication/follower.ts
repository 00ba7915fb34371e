/** The AppendEntries handler (Figure 2, §5.3): runs the consistency check and makes the log match the leader's. */
import { commitTo } from './commitment.ts';
import { changeLog, sendAcknowledgment, sendAfterTermWrite } from '../core/durability.ts';
import { syncElectionTimer, restartElectionTimer } from '../roles/election-timer.ts';
import { actedReport, actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { appendReceived, lastIndex, termAt, truncate } from '../core/log.ts';
import { recordLeaderContact } from '../roles/leader-stickiness.ts';
import { appendEntriesResponse, type AppendEntriesRequest, inRound } from '../core/messages.ts';
import { becomeFollowerInTerm } from '../roles/terms.ts';
import { changeLeaderId, addReport, type StepContext } from '../core/step-context.ts';
import type { Options, ServerId } from '../core/types.ts';
import type { AppendOutcome } from '../core/rules.ts';

const BECAME_FOLLOWER_REPORT = actedReport('RO-2');
const CONSISTENT_REPORT = actedReport('AE-2');
const APPENDED_REPORT = actedReport('AE-4');
const COMMIT_LEARNED_REPORT = actedReport('AE-5');
const DUPLICATE_ENTRIES_REPORT = actedReport('AE-8');

export function handleAppendEntriesRequest(
  context: StepContext,
  from: ServerId,
  request: AppendEntriesRequest,
  options: Options,
): void {
  const { rules } = options;
  const { currentTerm } = context.server.persistent;
  if (rules.refusesOldLeader(request.term, currentTerm)) {
    addReport(context, rejectedReport('AE-1', { term: request.term, currentTerm }));
    rejectRequest(context, from, request, 'old', options);
    return;
  }
  if (!acceptLeader(context, request, options)) return;
  const { log } = context.server.persistent;
  if (!rules.consistent(log, request)) {
    const { prevLogIndex, prevLogTerm } = request;
    const ownTerm = termAt(log, prevLogIndex);
    addReport(context, rejectedReport('AE-2', { prevLogIndex, prevLogTerm, ownTerm, ownLastIndex: lastIndex(log) }));
    rejectRequest(context, from, request, 'mismatch', options);
    return;
  }
  addReport(context, CONSISTENT_REPORT);
  acceptRequest(context, from, request, options);
}

/**
 * RO-2, LR-7: makes the server a follower of the sender, because only followers accept entries. Returns false if the
 * server is itself the leader of that term, which only a disabled rule can cause. It then remains leader, so that the
 * user can see both leaders.
 */
export function acceptLeader(context: StepContext, request: FromLeader, options: Options): boolean {
  const { role } = context.server.volatile;
  if (role.name !== 'follower') {
    if (!options.rules.yieldsToLeader(role.name)) {
      addReport(context, rejectedReport('RO-2', { leaderId: request.leaderId, term: request.term }));
      return false;
    }
    addReport(context, BECAME_FOLLOWER_REPORT);
  }
  becomeFollowerInTerm(context, request.term, options);
  if (context.server.volatile.leaderId !== request.leaderId) changeLeaderId(context, request.leaderId);
  recordLeaderContact(context, options);
  return true;
}
type FromLeader = Pick<AppendEntriesRequest, 'term' | 'leaderId'>;

/**
 * A rejection for a stale term has no conflict hint, so that it can't be mistaken for a log mismatch (LR-5). It is
 * always sent, because otherwise a server with a higher term that cannot win an election could never rejoin (PV-7).
 */
function rejectRequest(
  context: StepContext,
  to: ServerId,
  request: AppendEntriesRequest,
  outcome: AppendOutcome,
  options: Options,
): void {
  const { rules } = options;
  const { currentTerm, log } = context.server.persistent;
  const { prevLogIndex } = request;
  if (rules.restartsTimerOnAppend(outcome)) restartElectionTimer(context, options);
  const sendsHint = outcome === 'mismatch' && options.fastBacktrack;
  const conflictTerm = sendsHint ? rules.conflictTerm(log, prevLogIndex) : 0;
  const conflictIndex = sendsHint ? rules.conflictIndex(log, prevLogIndex) : 0;
  // The outcome 'old' means that the request is from an earlier term.
  const isStale = outcome === 'old';
  const response = appendEntriesResponse(currentTerm, false, 0, prevLogIndex, conflictTerm, conflictIndex, isStale);
  // Round numbers restart in each term, so a round from an earlier term could be mistaken for a current one (RI-3).
  sendAfterTermWrite(context, to, isStale ? response : inRound(response, request.round), options);
}

/** Merges a request that passed the consistency check, and acknowledges up to its last entry (AE-7). */
function acceptRequest(context: StepContext, to: ServerId, request: AppendEntriesRequest, options: Options): void {
  const { rules } = options;
  const { prevLogIndex, entries } = request;
  const lastVerifiedIndex = prevLogIndex + entries.length;
  // The outcome 'taken' means that the request was accepted.
  if (rules.restartsTimerOnAppend('taken')) restartElectionTimer(context, options);
  mergeEntries(context, request, options);
  learnCommitIndex(context, request, lastVerifiedIndex, options);
  const { currentTerm } = context.server.persistent;
  // A success has no conflict hint, so conflictTerm and conflictIndex are 0.
  const response = appendEntriesResponse(currentTerm, true, lastVerifiedIndex, prevLogIndex, 0, 0);
  sendAcknowledgment(context, to, inRound(response, request.round), options);
}

/**
 * AE-3, AE-4: truncates the log only at a real conflict, and keeps matching entries. A delayed request with fewer
 * entries therefore deletes nothing (AE-8).
 */
function mergeEntries(context: StepContext, request: AppendEntriesRequest, options: Options): void {
  const { rules } = options;
  const { entries } = request;
  const { log } = context.server.persistent;
  const firstConflictIndex = rules.conflict(log, request);
  if (firstConflictIndex > 0)
    addReport(context, actedReportWithFacts('AE-3', { from: firstConflictIndex, to: lastIndex(log) }));
  const keptLog = firstConflictIndex > 0 ? truncate(log, firstConflictIndex - 1) : log;
  const duplicateCount = Math.max(0, rules.heldAlready(keptLog, request));
  if (duplicateCount < entries.length) {
    addReport(context, APPENDED_REPORT);
    changeLog(context, appendReceived(keptLog, entries, duplicateCount));
  } else {
    if (entries.length > 0) addReport(context, DUPLICATE_ENTRIES_REPORT);
    if (keptLog !== log) changeLog(context, keptLog);
  }
  // `log.change` is the latest configuration entry. A new configuration can start or stop the election timer.
  if (context.server.persistent.log.change !== log.change) syncElectionTimer(context, options);
}

/** AE-5, CM-3: advances commitIndex to leaderCommit, but never past the entries that this request confirmed. */
function learnCommitIndex(
  context: StepContext,
  request: AppendEntriesRequest,
  lastVerifiedIndex: number,
  options: Options,
): void {
  const { commitIndex, lastApplied } = context.server.volatile;
  const { leaderCommit } = request;
  const lastLogIndex = lastIndex(context.server.persistent.log);
  const newCommitIndex = options.rules.followerCommitIndex(commitIndex, leaderCommit, lastVerifiedIndex, lastLogIndex);
  if (newCommitIndex !== commitIndex) addReport(context, COMMIT_LEARNED_REPORT);
  if (newCommitIndex !== commitIndex || newCommitIndex > lastApplied) {
    commitTo(context, newCommitIndex, options);
  } else if (leaderCommit < commitIndex) {
    addReport(context, rejectedReport('CM-3', { leaderCommit, commitIndex }));
  }
}

/** Whether a report says that AppendEntries failed the consistency check. */
export const isLogMismatch = ({ rule, verdict }: Fired): boolean => rule === 'AE-2' && verdict === 'refused';

/** Whether a report says that the consistency check succeeded. */
export const isLogMatch = ({ rule, verdict }: Fired): boolean => rule === 'AE-2' && verdict === 'acted';
