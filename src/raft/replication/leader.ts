/**
 * The leader's side of log replication (Figure 2, §5.3): sending AppendEntries and handling the replies.
 *
 * Besides nextIndex and matchIndex, a leader keeps `sentIndex`: for each follower, the index up to which it last sent
 * the log, acknowledged or not.
 */
import { isReplicationTarget, replicationTargetsOf } from '../core/configuration.ts';
import { sendAfterTermWrite } from '../core/durability.ts';
import { entriesFrom, lastIndex, termAt } from '../core/log.ts';
import { type AppendEntriesRequest, type AppendEntriesResponse, withRound } from '../core/messages.ts';
import { activeRules } from '../core/rules.ts';
import { createLeaderRole, leaderExtrasOf, withProgress, withServerValue } from '../core/state.ts';
import { changeRole, emitEffect, type StepContext } from '../core/step-context.ts';
import { SET_HEARTBEAT_TIMER } from '../core/timers.ts';
import { type Index, type Leader, NO_INDEX, type ServerId, type Term } from '../core/types.ts';
import { recordResponse } from '../roles/check-quorum.ts';
import { reportStaleResponse } from '../roles/terms.ts';
import { BACKTRACKING_RULES, hasConflictHint } from './backtracking.ts';
import { advanceCommitIndex } from './commitment.ts';
import { beginHeartbeatRound, recordRoundResponse } from './heartbeat-rounds.ts';
import { sendSnapshotChunk, withoutObsoleteTransfer } from './snapshot-chunks.ts';
import { isUpToDate, sendTimeoutNowIfTarget } from './timeout-now.ts';
import * as report from './reports.ts';

export const REPLICATION_RULES = {
  /** Snapshot transfer (SN-3): a follower needs the snapshot if the entry at its nextIndex has been compacted. */
  needsSnapshot: (nextIndex: Index, lastIncludedIndex: Index): boolean => nextIndex <= lastIncludedIndex,
  /** Stale reply (TM-3): a reply from an earlier term is ignored. */
  isStaleResponse: (term: Term, currentTerm: Term): boolean => term < currentTerm,
  /** matchIndex update (LR-4): matchIndex becomes the acknowledged index. A late reply never decreases it. */
  matchIndexAfterSuccess: (matchIndex: Index, acknowledgedIndex: Index, _lastLogIndex: Index): Index =>
    Math.max(matchIndex, acknowledgedIndex),
};

/**
 * "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server; repeat during idle periods to
 * prevent election timeouts" (§5.2, AE-6). A heartbeat also resends any entries that are not acknowledged yet (LR-3).
 */
export function sendHeartbeats(context: StepContext): void {
  report.heartbeatsSent(context);
  emitEffect(context, SET_HEARTBEAT_TIMER);
  // Leases and pending reads need numbered heartbeat rounds, so that a reply shows which heartbeat it acknowledges.
  if (context.options.leases === true || context.server.volatile.reads !== undefined) beginHeartbeatRound(context);
  replicateToAll(context);
}

/** Sends AppendEntries to every follower, however far behind it is. */
export function replicateToAll(context: StepContext): void {
  replicate(context, NO_INDEX);
}

/**
 * Replication from nextIndex (LR-3): sends AppendEntries to every follower that was already sent the log up to
 * `minSentIndex`. Followers that are further behind are catching up in batches, and get the next batch when they
 * reply.
 */
export function replicate(context: StepContext, minSentIndex: Index): void {
  const { id, persistent, volatile } = context.server;
  const { role } = volatile;
  if (role.name !== 'leader') return;
  const rules = activeRules(REPLICATION_RULES, context.options);
  const { nextIndex, sentIndex } = role;
  let snapshotReceivers: ServerId[] | null = null;
  let newSentIndex: Index[] | null = null;
  let request: AppendEntriesRequest | null = null;
  for (const follower of replicationTargetsOf(context.server, role, context.options)) {
    if (follower === id || sentIndex[follower]! < minSentIndex) continue;
    if (rules.needsSnapshot(nextIndex[follower]!, persistent.log.base.index)) {
      snapshotReceivers ??= [];
      snapshotReceivers.push(follower);
      continue;
    }
    // Consecutive followers with the same nextIndex share one request object.
    if (request === null || request.prevLogIndex !== nextIndex[follower]! - 1) {
      request = buildAppendEntries(context, role, nextIndex[follower]!);
    }
    sendAfterTermWrite(context, follower, request);
    if (lastIndexIn(request) !== sentIndex[follower]) {
      newSentIndex ??= sentIndex.slice();
      newSentIndex[follower] = lastIndexIn(request);
    }
  }
  if (newSentIndex !== null) changeRole(context, withProgress(role, { sentIndex: newSentIndex }));
  if (snapshotReceivers === null) return;
  for (const follower of snapshotReceivers)
    sendSnapshotChunk(context, context.server.volatile.role as Leader, follower);
}

/** Sends one follower an AppendEntries from its nextIndex, or a snapshot chunk if that entry is compacted (SN-3). */
export function sendAppendEntries(context: StepContext, leader: Leader, to: ServerId): void {
  const rules = activeRules(REPLICATION_RULES, context.options);
  const nextIndex = leader.nextIndex[to]!;
  if (rules.needsSnapshot(nextIndex, context.server.persistent.log.base.index)) {
    sendSnapshotChunk(context, leader, to);
    return;
  }
  const request = buildAppendEntries(context, leader, nextIndex);
  sendAfterTermWrite(context, to, request);
  changeRole(context, withProgress(leader, { sentIndex: withServerValue(leader.sentIndex, to, lastIndexIn(request)) }));
}

/**
 * "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex" (LR-3).
 * Otherwise, the request has no entries.
 */
function buildAppendEntries(context: StepContext, leader: Leader, nextIndex: Index): AppendEntriesRequest {
  const { id, persistent, volatile } = context.server;
  const { currentTerm, log } = persistent;
  const request: AppendEntriesRequest = {
    type: 'AppendEntriesRequest',
    term: currentTerm,
    leaderId: id,
    prevLogIndex: nextIndex - 1,
    prevLogTerm: termAt(log, nextIndex - 1),
    entries: entriesFrom(log, nextIndex, context.options.maxEntries),
    leaderCommit: volatile.commitIndex,
  };
  if (request.entries.length > 0) report.entriesSent(context);
  return withRound(request, leaderExtrasOf(leader).rounds?.round);
}

const lastIndexIn = ({ prevLogIndex, entries }: AppendEntriesRequest): Index => prevLogIndex + entries.length;

export function handleAppendEntriesResponse(
  context: StepContext,
  from: ServerId,
  response: AppendEntriesResponse,
): void {
  const leader = acceptResponse(context, from, response.term);
  if (leader === null) return;
  if (response.success) recordMatch(context, leader, from, response.matchIndex);
  else backtrack(context, leader, from, response);
  if (response.round !== undefined) recordRoundResponse(context, from, response.round);
}

/**
 * Returns the leader's state for handling a reply, or null if the reply is stale (TM-3) or from a removed server
 * (MC-8).
 */
export function acceptResponse(context: StepContext, from: ServerId, term: Term): Leader | null {
  const { server, options } = context;
  const { role } = server.volatile;
  const rules = activeRules(REPLICATION_RULES, options);
  if (rules.isStaleResponse(term, server.persistent.currentTerm) || role.name !== 'leader') {
    reportStaleResponse(context, term);
    return null;
  }
  if (!isReplicationTarget(server, role, from, options)) {
    report.responseFromRemovedServer(context, from);
    return null;
  }
  return options.checkQuorum === true ? recordResponse(context, role, from) : role;
}

/** "If successful: update nextIndex and matchIndex for follower" (§5.3, LR-4). */
export function recordMatch(context: StepContext, leader: Leader, follower: ServerId, acknowledgedIndex: Index): void {
  const rules = activeRules(REPLICATION_RULES, context.options);
  const lastLogIndex = lastIndex(context.server.persistent.log);
  const oldMatch = leader.matchIndex[follower]!;
  const newMatch = rules.matchIndexAfterSuccess(oldMatch, acknowledgedIndex, lastLogIndex);
  report.matchIndexUpdated(context);
  if (newMatch !== oldMatch || leader.nextIndex[follower] !== newMatch + 1) {
    const progress = {
      nextIndex: withServerValue(leader.nextIndex, follower, newMatch + 1),
      matchIndex: withServerValue(leader.matchIndex, follower, newMatch),
      sentIndex: withServerValue(leader.sentIndex, follower, Math.max(leader.sentIndex[follower]!, newMatch)),
    };
    // Stop sending the follower a snapshot that it no longer needs.
    const extras = withoutObsoleteTransfer(leaderExtrasOf(leader), follower, newMatch);
    const pendingClientRequests = leader.pending;
    changeRole(context, createLeaderRole(progress, pendingClientRequests, extras));
  }
  if (newMatch > oldMatch) advanceCommitIndex(context, { oldMatch, newMatch });
  if (isUpToDate(context, newMatch)) sendTimeoutNowIfTarget(context, follower);
  // Send more entries only once everything sent so far is acknowledged. Anything else is in flight, or the next
  // heartbeat resends it. Without this check, every reply would resend the same entries, and every heartbeat to a
  // lagging follower would start another chain of batches.
  const { role } = context.server.volatile;
  if (role.name === 'leader' && role.sentIndex[follower] === newMatch && lastLogIndex > newMatch)
    sendAppendEntries(context, role, follower);
}

/**
 * Log backtracking (LR-5, or LR-6 for a whole term at a time): decreases nextIndex after a log mismatch and retries
 * immediately. Ignores a stale rejection, which was already handled, and a rejection of acknowledged entries. The
 * latter would mean that the follower lost data, and such a server must not rejoin with its old identity (PS-6).
 */
function backtrack(context: StepContext, leader: Leader, follower: ServerId, rejection: AppendEntriesResponse): void {
  const rules = activeRules(BACKTRACKING_RULES, context.options);
  const { log } = context.server.persistent;
  const oldNextIndex = leader.nextIndex[follower]!;
  const newNextIndex = rules.isStaleRejection(rejection.prevLogIndex, oldNextIndex)
    ? oldNextIndex
    : rules.nextIndexAfterRejection(log, oldNextIndex, leader.matchIndex[follower]!, rejection);
  if (newNextIndex === oldNextIndex) {
    report.rejectionIgnored(context, rejection.prevLogIndex, oldNextIndex);
    return;
  }
  if (hasConflictHint(rejection)) report.termSkipped(context);
  else report.nextIndexDecremented(context);
  const nextIndex = withServerValue(leader.nextIndex, follower, newNextIndex);
  // The retry also stores the leader's new state.
  sendAppendEntries(context, withProgress(leader, { nextIndex }), follower);
}
