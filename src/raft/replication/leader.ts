/** The leader's side of log replication (§5.3): sending AppendEntries and handling the replies. */
import { recordResponse } from '../roles/check-quorum.ts';
import { sendSnapshotChunk, withoutObsoleteSnapshot } from './snapshot-chunks.ts';
import { advanceCommitIndex } from './commitment.ts';
import { isReplicationTarget, replicationTargetsOf } from '../core/configuration.ts';
import { sendAfterTermWrite } from '../core/durability.ts';
import { actedReport, rejectedReport } from '../core/reports.ts';
import { sendTimeoutNow } from './timeout-now.ts';
import { entriesFrom, lastIndex, termAt } from '../core/log.ts';
import {
  appendEntriesRequest,
  type AppendEntriesRequest,
  type AppendEntriesResponse,
  inRound,
} from '../core/messages.ts';
import { beginHeartbeatRound, recordRoundResponse } from './heartbeat-rounds.ts';
import { leaderExtrasOf, createLeaderRole, withServerValue } from '../core/state.ts';
import { dropStaleResponse } from '../roles/terms.ts';
import { SET_HEARTBEAT_TIMER } from '../core/timers.ts';
import { changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import type { Index, Leader, Options, Server, ServerId, Term } from '../core/types.ts';

const HEARTBEAT_REPORT = actedReport('AE-6');
const ENTRIES_SENT_REPORT = actedReport('LR-3');
const MATCH_UPDATED_REPORT = actedReport('LR-4');
const BACKTRACK_REPORT = actedReport('LR-5');
const FAST_BACKTRACK_REPORT = actedReport('LR-6');

/** AE-6, LR-3: sends AppendEntries to every follower from its nextIndex, which also resends unacknowledged entries. */
export function sendHeartbeats(context: StepContext, options: Options): void {
  addReport(context, HEARTBEAT_REPORT);
  emitEffect(context, SET_HEARTBEAT_TIMER);
  if (options.leases === true || context.server.volatile.reads !== undefined) beginHeartbeatRound(context, options);
  replicate(context, 0, options);
}

/**
 * LR-3: sends AppendEntries to every follower that was already sent the log up to `sentBefore`. Followers that are
 * further behind are catching up in batches, and get the next batch when they reply.
 */
export function replicate(context: StepContext, sentBefore: Index, options: Options): void {
  const { id, persistent, volatile } = context.server;
  const { role } = volatile;
  if (role.name !== 'leader') return;
  // `sentIndex` is the last index sent to each server, `pending` holds the client requests without a response, and
  // `extras` holds the state of the protocol extensions.
  const { nextIndex, matchIndex, sentIndex, pending, extras } = role;
  const { base } = persistent.log;
  let snapshotReceivers: ServerId[] | null = null;
  let newSentIndex: Index[] | null = null;
  let request: AppendEntriesRequest | null = null;
  for (const server of replicationTargetsOf(context.server, role, options)) {
    if (server === id || sentIndex[server]! < sentBefore) continue;
    if (options.rules.needsSnapshot(nextIndex[server]!, base.index)) {
      (snapshotReceivers ??= []).push(server);
      continue;
    }
    // Consecutive followers with the same nextIndex share one request object.
    if (request === null || request.prevLogIndex !== nextIndex[server]! - 1) {
      request = buildAppendEntries(context.server, role, nextIndex[server]!, options);
      if (request.entries.length > 0) addReport(context, ENTRIES_SENT_REPORT);
    }
    sendAfterTermWrite(context, server, request, options);
    const lastSentIndex = request.prevLogIndex + request.entries.length;
    if (lastSentIndex !== sentIndex[server]) (newSentIndex ??= sentIndex.slice())[server] = lastSentIndex;
  }
  if (newSentIndex !== null)
    changeRole(context, createLeaderRole(nextIndex, matchIndex, newSentIndex, pending, extras));
  if (snapshotReceivers === null) return;
  for (const server of snapshotReceivers)
    sendSnapshotChunk(context, context.server.volatile.role as Leader, server, options);
}

/** Sends one follower an AppendEntries from its nextIndex, or a snapshot chunk if that entry is compacted (SN-3). */
export function sendAppendEntries(context: StepContext, leader: Leader, to: ServerId, options: Options): void {
  const { nextIndex, matchIndex, sentIndex, pending, extras } = leader;
  if (options.rules.needsSnapshot(nextIndex[to]!, context.server.persistent.log.base.index)) {
    sendSnapshotChunk(context, leader, to, options);
    return;
  }
  const request = buildAppendEntries(context.server, leader, nextIndex[to]!, options);
  if (request.entries.length > 0) addReport(context, ENTRIES_SENT_REPORT);
  sendAfterTermWrite(context, to, request, options);
  const lastSentIndex = request.prevLogIndex + request.entries.length;
  changeRole(
    context,
    createLeaderRole(nextIndex, matchIndex, withServerValue(sentIndex, to, lastSentIndex), pending, extras),
  );
}

function buildAppendEntries(server: Server, leader: Leader, nextIndex: Index, options: Options): AppendEntriesRequest {
  const { currentTerm, log } = server.persistent;
  const { commitIndex } = server.volatile;
  const prevLogIndex = nextIndex - 1;
  const entries = entriesFrom(log, nextIndex, options.maxEntries);
  const prevLogTerm = termAt(log, prevLogIndex);
  const request = appendEntriesRequest(currentTerm, server.id, prevLogIndex, prevLogTerm, entries, commitIndex);
  return inRound(request, leaderExtrasOf(leader).rounds?.round);
}

export function handleAppendEntriesResponse(
  context: StepContext,
  from: ServerId,
  response: AppendEntriesResponse,
  options: Options,
): void {
  const leader = acceptResponse(context, from, response.term, options);
  if (leader === null) return;
  if (response.success) recordMatch(context, leader, from, response.matchIndex, options);
  else backtrack(context, leader, from, response, options);
  if (response.round !== undefined) recordRoundResponse(context, from, response.round, options);
}

/**
 * Returns the leader's state for handling a reply, or null if the reply is stale (TM-3) or from a removed server
 * (MC-8).
 */
export function acceptResponse(context: StepContext, from: ServerId, term: Term, options: Options): Leader | null {
  const { persistent, volatile } = context.server;
  if (options.rules.staleReply(term, persistent.currentTerm) || volatile.role.name !== 'leader') {
    dropStaleResponse(context, term);
    return null;
  }
  if (!isReplicationTarget(context.server, volatile.role, from, options)) {
    addReport(context, rejectedReport('MC-8', { server: from }));
    return null;
  }
  return options.checkQuorum === true ? recordResponse(context, volatile.role, from) : volatile.role;
}

/** LR-4: records that a follower's log matches the leader's up to `verified`, the index in its reply (AE-7). */
export function recordMatch(
  context: StepContext,
  leader: Leader,
  from: ServerId,
  verified: Index,
  options: Options,
): void {
  const lastLogIndex = lastIndex(context.server.persistent.log);
  const oldMatch = leader.matchIndex[from]!;
  const match = options.rules.matchAfterSuccess(oldMatch, verified, lastLogIndex);
  addReport(context, MATCH_UPDATED_REPORT);
  if (match !== oldMatch || leader.nextIndex[from] !== match + 1) {
    const nextIndex = withServerValue(leader.nextIndex, from, match + 1);
    const matchIndex = withServerValue(leader.matchIndex, from, match);
    const sentIndex =
      leader.sentIndex[from]! < match ? withServerValue(leader.sentIndex, from, match) : leader.sentIndex;
    const extras = withoutObsoleteSnapshot(leaderExtrasOf(leader), from, match);
    changeRole(context, createLeaderRole(nextIndex, matchIndex, sentIndex, leader.pending, extras));
  }
  if (match > oldMatch) advanceCommitIndex(context, oldMatch, match, options);
  // `isLevel` checks that the follower is up to date. TimeoutNow is sent only if it is the target of a transfer.
  if (options.rules.isLevel(match, lastLogIndex)) sendTimeoutNow(context, from, options);
  // Send more entries only once everything sent so far is acknowledged. Anything else is in flight, or the next
  // heartbeat resends it. Without this check, every reply would resend the same entries, and every heartbeat to a
  // lagging follower would start another chain of batches.
  const { role } = context.server.volatile;
  if (role.name === 'leader' && role.sentIndex[from] === match && lastLogIndex > match)
    sendAppendEntries(context, role, from, options);
}

/**
 * LR-5, LR-6: decreases nextIndex after a log mismatch and retries immediately. Ignores a stale rejection, which was
 * already handled, and a rejection of acknowledged entries, which would mean that the follower lost data (PS-6).
 */
function backtrack(
  context: StepContext,
  leader: Leader,
  from: ServerId,
  rejection: AppendEntriesResponse,
  options: Options,
): void {
  const { rules } = options;
  const { prevLogIndex } = rejection;
  const oldNextIndex = leader.nextIndex[from]!;
  const match = leader.matchIndex[from]!;
  const isStale = rules.staleRefusal(prevLogIndex, oldNextIndex);
  const newNextIndex = isStale
    ? oldNextIndex
    : rules.nextAfterRefusal(context.server.persistent.log, oldNextIndex, match, rejection);
  if (newNextIndex === oldNextIndex) {
    addReport(context, rejectedReport('LR-5', { prevLogIndex, nextIndex: oldNextIndex }));
    return;
  }
  addReport(context, rejection.conflictIndex === 0 ? BACKTRACK_REPORT : FAST_BACKTRACK_REPORT);
  const nextIndex = withServerValue(leader.nextIndex, from, newNextIndex);
  const { matchIndex, sentIndex, pending, extras } = leader;
  sendAppendEntries(context, createLeaderRole(nextIndex, matchIndex, sentIndex, pending, extras), from, options);
}
