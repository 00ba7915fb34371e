/** AppendEntries at the receiver (Figure 2, §5.3): the consistency check, and a log that follows the leader's. */
import { commitTo } from './commitment.ts';
import { changeLog, sendAcknowledgment, sendAfterTermWrite } from '../core/durability.ts';
import { syncElectionTimer, restartElectionTimer } from '../roles/election-timer.ts';
import { actedReport, actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { extend, lastIndex, termAt, truncate } from '../core/log.ts';
import { recordLeaderContact } from '../roles/leader-stickiness.ts';
import { appendEntriesResponse, type AppendEntriesRequest, inRound } from '../core/messages.ts';
import { followTerm } from '../roles/terms.ts';
import { changeLeaderId, report, type Turn } from '../core/turn.ts';
import type { Options, ServerId } from '../core/types.ts';
import type { AppendOutcome } from '../core/rules.ts';

const YIELDED = actedReport('RO-2');
const CONSISTENT = actedReport('AE-2');
const APPENDED = actedReport('AE-4');
const COMMIT_LEARNED = actedReport('AE-5');
const HELD_ALREADY = actedReport('AE-8');

export function handleAppendEntriesRequest(
  turn: Turn,
  from: ServerId,
  request: AppendEntriesRequest,
  options: Options,
): void {
  const { rules } = options;
  const { currentTerm } = turn.server.persistent;
  if (rules.refusesOldLeader(request.term, currentTerm)) {
    report(turn, rejectedReport('AE-1', { term: request.term, currentTerm }));
    refuse(turn, from, request, 'old', options);
    return;
  }
  if (!acceptLeader(turn, request, options)) return;
  const { log } = turn.server.persistent;
  if (!rules.consistent(log, request)) {
    const { prevLogIndex, prevLogTerm } = request;
    const ownTerm = termAt(log, prevLogIndex);
    report(turn, rejectedReport('AE-2', { prevLogIndex, prevLogTerm, ownTerm, ownLastIndex: lastIndex(log) }));
    refuse(turn, from, request, 'mismatch', options);
    return;
  }
  report(turn, CONSISTENT);
  take(turn, from, request, options);
}

/**
 * RO-2, LR-7: whoever hears from the leader of its term follows it, and only followers take entries. A *leader*
 * never hears one in correct Raft; where a broken rule has made two leaders of a term, it says so and stays as it is:
 * both are then there to be seen.
 */
export function acceptLeader(turn: Turn, request: FromLeader, options: Options): boolean {
  const { role } = turn.server.volatile;
  if (role.name !== 'follower') {
    if (!options.rules.yieldsToLeader(role.name)) {
      report(turn, rejectedReport('RO-2', { leaderId: request.leaderId, term: request.term }));
      return false;
    }
    report(turn, YIELDED);
  }
  followTerm(turn, request.term, options);
  if (turn.server.volatile.leaderId !== request.leaderId) changeLeaderId(turn, request.leaderId);
  recordLeaderContact(turn, options);
  return true;
}
type FromLeader = Pick<AppendEntriesRequest, 'term' | 'leaderId'>;

/**
 * A refusal for the term names no conflict: it must not be mistaken for a mismatch (LR-5). It is always sent, or a server
 * in a newer term that nobody elects would be left out for ever (PV-7).
 */
function refuse(turn: Turn, to: ServerId, request: AppendEntriesRequest, why: AppendOutcome, options: Options): void {
  const { rules } = options;
  const { currentTerm, log } = turn.server.persistent;
  const { prevLogIndex } = request;
  if (rules.restartsTimerOnAppend(why)) restartElectionTimer(turn, options);
  const hint = why === 'mismatch' && options.fastBacktrack;
  const conflictTerm = hint ? rules.conflictTerm(log, prevLogIndex) : 0;
  const conflictIndex = hint ? rules.conflictIndex(log, prevLogIndex) : 0;
  const old = why === 'old';
  const response = appendEntriesResponse(currentTerm, false, 0, prevLogIndex, conflictTerm, conflictIndex, old);
  // Rounds are counted anew in each term, so one of an old term would pass for one of this (RI-3).
  sendAfterTermWrite(turn, to, old ? response : inRound(response, request.round), options);
}

/** The logs agree up to prevLogIndex: makes them agree up to the request's last entry, and says so (AE-7). */
function take(turn: Turn, to: ServerId, request: AppendEntriesRequest, options: Options): void {
  const { rules } = options;
  const { prevLogIndex, entries } = request;
  const verified = prevLogIndex + entries.length;
  if (rules.restartsTimerOnAppend('taken')) restartElectionTimer(turn, options);
  mergeEntries(turn, request, options);
  learnCommitIndex(turn, request, verified, options);
  const { currentTerm } = turn.server.persistent;
  const response = appendEntriesResponse(currentTerm, true, verified, prevLogIndex, 0, 0);
  sendAcknowledgment(turn, to, inRound(response, request.round), options);
}

/**
 * AE-3, AE-4: only a real conflict shortens the log, and what it holds already stays as it is. A shorter, older
 * request that arrives late therefore takes nothing away (AE-8).
 */
function mergeEntries(turn: Turn, request: AppendEntriesRequest, options: Options): void {
  const { rules } = options;
  const { entries } = request;
  const { log } = turn.server.persistent;
  const conflict = rules.conflict(log, request);
  if (conflict > 0) report(turn, actedReportWithFacts('AE-3', { from: conflict, to: lastIndex(log) }));
  const kept = conflict > 0 ? truncate(log, conflict - 1) : log;
  const held = Math.max(0, rules.heldAlready(kept, request));
  if (held < entries.length) {
    report(turn, APPENDED);
    changeLog(turn, extend(kept, entries, held));
  } else {
    if (entries.length > 0) report(turn, HELD_ALREADY);
    if (kept !== log) changeLog(turn, kept);
  }
  if (turn.server.persistent.log.change !== log.change) syncElectionTimer(turn, options);
}

/** AE-5, CM-3: learns what is committed, but never beyond what this request has verified, and never back. */
function learnCommitIndex(turn: Turn, request: AppendEntriesRequest, verified: number, options: Options): void {
  const { commitIndex, lastApplied } = turn.server.volatile;
  const { leaderCommit } = request;
  const last = lastIndex(turn.server.persistent.log);
  const next = options.rules.followerCommitIndex(commitIndex, leaderCommit, verified, last);
  if (next !== commitIndex) report(turn, COMMIT_LEARNED);
  if (next !== commitIndex || next > lastApplied) {
    commitTo(turn, next, options);
  } else if (leaderCommit < commitIndex) {
    report(turn, rejectedReport('CM-3', { leaderCommit, commitIndex }));
  }
}

/** Whether a report says that AppendEntries failed the consistency check. */
export const isLogMismatch = ({ rule, verdict }: Fired): boolean => rule === 'AE-2' && verdict === 'refused';
