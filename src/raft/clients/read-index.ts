/**
 * ReadIndex (diss. §6.4). A read waits for three things in order: the leader commits an entry from its term, a majority
 * acknowledges a new round of heartbeats, and the state machine reaches the readIndex.
 */
import { clientResponse } from '../core/client-responses.ts';
import { sendAfterTermWrite } from '../core/durability.ts';
import { termAt } from '../core/log.ts';
import type { ReadIndexResponse } from '../core/messages.ts';
import { reportRejected, reportTookEffect } from '../core/reports.ts';
import { activeRules } from '../core/rules.ts';
import { changeReads, emitEffect, type StepContext } from '../core/step-context.ts';
import { NO_INDEX, NOBODY, type Options, type Server, type Term, type WaitingRead } from '../core/types.ts';
import { beginHeartbeatRound, countRoundAcks, heartbeatRoundsOf } from '../replication/heartbeat-rounds.ts';
import { replicateToAll } from '../replication/leader.ts';
import { redirectClient } from './requests.ts';

export const READ_INDEX_RULES = {
  /** A leader serves reads, even under a lease, only once it has committed an entry from its current term. */
  hasCommittedInCurrentTerm: (currentTerm: Term, committedTerm: Term): boolean => committedTerm === currentTerm,
  /** Leadership confirmation: a majority must acknowledge the heartbeat round. The leader counts itself. */
  isLeadershipConfirmed: (ackCount: number, needed: number): boolean => ackCount >= needed,
};

/** Beyond this limit, a server rejects its oldest read. Otherwise, an isolated server would queue reads forever. */
export const MAX_WAITING_READS = 100;

const isFromClient = ({ follower }: WaitingRead): boolean => follower === NOBODY;

export const waitingReadsOf = ({ volatile }: Server): readonly WaitingRead[] => volatile.reads ?? [];

/**
 * Commit before reading (RI-1): a new leader has every committed entry, but doesn't know which ones until it commits an
 * entry from its term.
 */
export const hasCommittedInOwnTerm = ({ persistent, volatile }: Server, options: Options): boolean =>
  activeRules(READ_INDEX_RULES, options).hasCommittedInCurrentTerm(
    persistent.currentTerm,
    termAt(persistent.log, volatile.commitIndex),
  );

export function beginReadIndex(context: StepContext, read: WaitingRead): void {
  const { persistent, volatile } = context.server;
  if (!hasCommittedInOwnTerm(context.server, context.options)) {
    reportRejected(context, 'RI-1', { currentTerm: persistent.currentTerm, commitIndex: volatile.commitIndex });
  }
  enqueueRead(context, { ...read, waitsFor: 'commit' });
}

/** Queues a read. If the read has nothing to wait for, it is served at the end of this step. */
export function enqueueRead(context: StepContext, read: WaitingRead): void {
  const reads = [...waitingReadsOf(context.server), read];
  if (reads.length > MAX_WAITING_READS) rejectRead(context, reads.shift()!);
  changeReads(context, reads);
}

/**
 * Called at the end of every step while reads are queued. Only one heartbeat round for reads runs at a time, and the
 * next round serves all reads that arrived in the meantime.
 */
export function continueReads(context: StepContext): void {
  advanceAllReads(context);
  const oldestRead = waitingReadsOf(context.server).find(({ waitsFor }) => waitsFor === 'round');
  if (oldestRead === undefined || oldestRead.round <= heartbeatRoundsOf(context.server).round) return;
  beginHeartbeatRound(context);
  replicateToAll(context);
  // A leader that is the only voter completes the round immediately.
  advanceAllReads(context);
}

function advanceAllReads(context: StepContext): void {
  const oldReads = waitingReadsOf(context.server);
  const newReads = oldReads.map((read) => advanceRead(context, read)).filter((read) => read !== null);
  if (oldReads.some((read, i) => read !== newReads[i])) changeReads(context, newReads);
}

/** Advances a read as far as possible. Returns null once the read has been served or rejected. */
function advanceRead(context: StepContext, read: WaitingRead): WaitingRead | null {
  const { role, leaderId } = context.server.volatile;
  if (read.waitsFor === 'apply') return awaitApply(context, read);
  // A follower's read waits for the leader to send it a readIndex.
  if (read.waitsFor === 'leader') return leaderId === NOBODY ? rejectRead(context, read) : read;
  if (role.name !== 'leader') return rejectRead(context, read);
  return read.waitsFor === 'commit' ? awaitCommit(context, read) : awaitRound(context, read);
}

/**
 * Recording readIndex (RI-2): uses commitIndex as the readIndex. Until the leader has committed in its term,
 * commitIndex may be too low.
 */
function awaitCommit(context: StepContext, read: WaitingRead): WaitingRead | null {
  if (!hasCommittedInOwnTerm(context.server, context.options)) return read;
  const readIndex = Math.max(read.readIndex, context.server.volatile.commitIndex);
  const round = heartbeatRoundsOf(context.server).round + 1;
  reportTookEffect(context, 'RI-2', { readIndex, round });
  return awaitRound(context, { ...read, waitsFor: 'round', readIndex, round });
}

/**
 * Leadership confirmation (RI-3): only a round that began after the read counts, because a new leader may have been
 * elected since an earlier one.
 */
function awaitRound(context: StepContext, read: WaitingRead): WaitingRead | null {
  const { round } = read;
  const { agreedCount: ackCount, needed } = countRoundAcks(context.server, round, context.options);
  if (!activeRules(READ_INDEX_RULES, context.options).isLeadershipConfirmed(ackCount, needed)) return read;
  reportTookEffect(context, 'RI-3', { round, heard: ackCount, needed });
  if (isFromClient(read)) return awaitApply(context, { ...read, waitsFor: 'apply' });
  replyToFollower(context, read, { success: true, readIndex: read.readIndex });
  return null;
}

/**
 * Apply before reading (RI-4): serves the read once readIndex is applied. The response includes lastApplied, for
 * monotonic reads.
 */
function awaitApply(context: StepContext, read: WaitingRead): WaitingRead | null {
  const { request, readIndex } = read;
  const { lastApplied } = context.server.volatile;
  if (lastApplied < readIndex) return read;
  if (readIndex !== NO_INDEX) reportTookEffect(context, 'RI-4', { readIndex, lastApplied });
  emitEffect(context, clientResponse(request, { status: 'read', index: lastApplied }));
  return null;
}

/** A read has no side effects, so the client can safely retry it on another server. */
export function rejectRead(context: StepContext, read: WaitingRead): null {
  // CL-1 is the rule "Client redirection".
  if (isFromClient(read)) redirectClient(context, read.request, 'CL-1');
  else replyToFollower(context, read, { success: false, readIndex: NO_INDEX });
  return null;
}

function replyToFollower(
  context: StepContext,
  { request, follower }: WaitingRead,
  { success, readIndex }: Pick<ReadIndexResponse, 'success' | 'readIndex'>,
): void {
  const { currentTerm: term } = context.server.persistent;
  sendAfterTermWrite(context, follower, { type: 'ReadIndexResponse', term, request, success, readIndex });
}
