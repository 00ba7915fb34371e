/** The receiver of AppendEntries (Figure 2, §5.3): runs the consistency check and makes the log match the leader's. */
import { changeLog, sendAfterLogWrite, sendAfterTermWrite } from '../core/durability.ts';
import { appendReceived, lastConfigurationEntry, lastIndex, type Log, termAt, truncate } from '../core/log.ts';
import {
  appendEntriesRejection,
  type AppendEntriesRequest,
  appendEntriesSuccess,
  withRound,
} from '../core/messages.ts';
import { activeRules } from '../core/rules.ts';
import { changeLeaderId, type StepContext } from '../core/step-context.ts';
import { type Index, NO_INDEX, type RoleName, type ServerId, type Term } from '../core/types.ts';
import { resetElectionTimer, syncElectionTimer } from '../roles/election-timer.ts';
import { recordLeaderContact } from '../roles/leader-stickiness.ts';
import { becomeFollowerInTerm } from '../roles/terms.ts';
import { conflictHintOf } from './backtracking.ts';
import { commitAndApply } from './commitment.ts';
import * as report from './reports.ts';

/**
 * The numbers are those of "Receiver implementation" in Figure 2. When the user disables a rule, `activeRules` replaces
 * its function with a faulty version.
 */
export const APPEND_ENTRIES_RULES = {
  /** 1. "Reply false if term < currentTerm" (§5.1, rule AE-1). */
  isStaleRequest: (term: Term, currentTerm: Term): boolean => term < currentTerm,

  /**
   * 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (§5.3, AE-2). This
   * also applies to heartbeats. Entries covered by a snapshot are committed, so they always match (SN-9).
   */
  containsPrevEntry: (log: Log, { prevLogIndex, prevLogTerm }: AppendEntriesRequest): boolean =>
    prevLogIndex < log.base.index || termAt(log, prevLogIndex) === prevLogTerm,

  /**
   * 3. "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and
   * all that follow it" (§5.3, AE-3). Returns `NO_INDEX` if there is no conflict.
   */
  firstConflictIndex(log: Log, { prevLogIndex, entries }: AppendEntriesRequest): Index {
    const compactedCount = Math.max(0, log.base.index - prevLogIndex);
    const overlap = Math.min(entries.length, lastIndex(log) - prevLogIndex);
    for (let i = compactedCount; i < overlap; i++) {
      const index = prevLogIndex + 1 + i;
      if (termAt(log, index) !== entries[i]!.term) return index;
    }
    return NO_INDEX;
  },

  /** 4. "Append any new entries not already in the log" (AE-4). */
  countEntriesAlreadyInLog: (log: Log, { prevLogIndex, entries }: AppendEntriesRequest): number =>
    Math.min(entries.length, lastIndex(log) - prevLogIndex),

  /**
   * 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)" (AE-5).
   * `Math.max` covers the "if", and also keeps a delayed request from lowering commitIndex (CM-3). Only a faulty version
   * of this rule uses `_lastLogIndex`.
   */
  newCommitIndex: (commitIndex: Index, leaderCommit: Index, lastNewIndex: Index, _lastLogIndex: Index): Index =>
    Math.max(commitIndex, Math.min(leaderCommit, lastNewIndex)),

  /**
   * Candidates: "If AppendEntries RPC received from new leader: convert to follower" (§5.2, RO-2, PV-5). A leader that
   * saw a higher term has already stepped down in `updateTerm`, so only a disabled rule lets a leader get here. It
   * remains leader, so that the user can see both leaders.
   */
  convertsToFollower: (role: RoleName): boolean => role !== 'leader',

  /** Followers: AppendEntries from the current leader resets the election timer, even after a log mismatch (§5.2). */
  resetsElectionTimer: (outcome: AppendOutcome): boolean => outcome !== 'staleTerm',
};

export type AppendOutcome = 'staleTerm' | 'logMismatch' | 'accepted';

export function handleAppendEntriesRequest(context: StepContext, from: ServerId, request: AppendEntriesRequest): void {
  const rules = activeRules(APPEND_ENTRIES_RULES, context.options);
  if (rules.isStaleRequest(request.term, context.server.persistent.currentTerm)) {
    report.staleAppendEntries(context, request);
    if (rules.resetsElectionTimer('staleTerm')) resetElectionTimer(context);
    replyStaleTerm(context, from, request);
    return;
  }
  if (!followLeader(context, request)) return;

  if (!rules.containsPrevEntry(context.server.persistent.log, request)) {
    report.logMismatch(context, request);
    if (rules.resetsElectionTimer('logMismatch')) resetElectionTimer(context);
    replyLogMismatch(context, from, request);
    return;
  }
  report.logMatch(context);
  if (rules.resetsElectionTimer('accepted')) resetElectionTimer(context);

  mergeEntries(context, request);
  const lastNewIndex = request.prevLogIndex + request.entries.length;
  updateCommitIndex(context, request.leaderCommit, lastNewIndex);
  replySuccess(context, from, request, lastNewIndex);
}

/**
 * RO-2, LR-7: makes the server a follower of the sender, because only followers accept entries. Returns false if the
 * server is itself the leader of that term, which only a disabled rule can cause.
 */
export function followLeader(context: StepContext, request: Pick<AppendEntriesRequest, 'term' | 'leaderId'>): boolean {
  const { role } = context.server.volatile;
  if (role.name !== 'follower') {
    if (!activeRules(APPEND_ENTRIES_RULES, context.options).convertsToFollower(role.name)) {
      report.secondLeader(context, request);
      return false;
    }
    report.convertedToFollower(context);
  }
  becomeFollowerInTerm(context, request.term);
  if (context.server.volatile.leaderId !== request.leaderId) changeLeaderId(context, request.leaderId);
  recordLeaderContact(context);
  return true;
}

/** Steps 3 and 4. Only a conflict truncates the log, so a delayed request with fewer entries deletes nothing (AE-8). */
function mergeEntries(context: StepContext, request: AppendEntriesRequest): void {
  const rules = activeRules(APPEND_ENTRIES_RULES, context.options);
  const { entries } = request;
  const oldLog = context.server.persistent.log;
  let log = oldLog;

  const conflictIndex = rules.firstConflictIndex(log, request);
  if (conflictIndex !== NO_INDEX) {
    report.entriesDeleted(context, conflictIndex);
    const lastKeptIndex = conflictIndex - 1;
    log = truncate(log, lastKeptIndex);
  }

  const existingCount = Math.max(0, rules.countEntriesAlreadyInLog(log, request));
  if (existingCount < entries.length) {
    report.entriesAppended(context);
    log = appendReceived(log, entries, existingCount);
  } else if (entries.length > 0) {
    report.duplicateEntries(context);
  }

  if (log === oldLog) return;
  changeLog(context, log);
  // A new configuration can start or stop the election timer.
  if (lastConfigurationEntry(log) !== lastConfigurationEntry(oldLog)) syncElectionTimer(context);
}

/** Step 5. */
function updateCommitIndex(context: StepContext, leaderCommit: Index, lastNewIndex: Index): void {
  const rules = activeRules(APPEND_ENTRIES_RULES, context.options);
  const { commitIndex, lastApplied } = context.server.volatile;
  const lastLogIndex = lastIndex(context.server.persistent.log);
  const newCommitIndex = rules.newCommitIndex(commitIndex, leaderCommit, lastNewIndex, lastLogIndex);
  if (newCommitIndex !== commitIndex) report.commitIndexUpdated(context);
  if (newCommitIndex !== commitIndex || newCommitIndex > lastApplied) commitAndApply(context, newCommitIndex);
  else if (leaderCommit < commitIndex) report.lowerLeaderCommit(context, leaderCommit);
}

/**
 * This reply is always sent, because otherwise a server with a higher term that cannot win an election could never
 * rejoin (PV-7). It has no conflict hint, so that it can't be mistaken for a log mismatch (LR-5). It doesn't echo
 * the request's heartbeat round number either, because those numbers restart in each term (RI-3).
 */
function replyStaleTerm(context: StepContext, to: ServerId, { prevLogIndex }: AppendEntriesRequest): void {
  const { currentTerm } = context.server.persistent;
  sendAfterTermWrite(context, to, appendEntriesRejection({ term: currentTerm, prevLogIndex, oldTerm: true }));
}

function replyLogMismatch(context: StepContext, to: ServerId, { prevLogIndex, round }: AppendEntriesRequest): void {
  const { currentTerm, log } = context.server.persistent;
  const hint = conflictHintOf(log, prevLogIndex, context.options);
  sendAfterTermWrite(context, to, withRound(appendEntriesRejection({ term: currentTerm, prevLogIndex }, hint), round));
}

/** AE-7: the reply says up to which index the logs are now known to match. */
function replySuccess(context: StepContext, to: ServerId, request: AppendEntriesRequest, matchIndex: Index): void {
  const { currentTerm } = context.server.persistent;
  const response = appendEntriesSuccess({ term: currentTerm, prevLogIndex: request.prevLogIndex, matchIndex });
  sendAfterLogWrite(context, to, withRound(response, request.round));
}
