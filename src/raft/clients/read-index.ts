/**
 * ReadIndex (diss. §6.4). A read waits for three things in order: the leader commits an entry from its term, a majority
 * acknowledges a new round of heartbeats, and the state machine reaches the readIndex.
 */
import { clientResponse } from '../core/client-responses.ts';
import { redirectClient } from './requests.ts';
import { sendAfterTermWrite } from '../core/durability.ts';
import { actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { termAt } from '../core/log.ts';
import { readIndexResponse } from '../core/messages.ts';
import { replicate } from '../replication/leader.ts';
import { beginHeartbeatRound, countRoundAcks, heartbeatRoundsOf } from '../replication/heartbeat-rounds.ts';
import { changeReads, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import { NOBODY, type Options, type Server, type WaitingRead } from '../core/types.ts';

/** Beyond this limit, a server rejects its oldest read. Otherwise, an isolated server would queue reads forever. */
export const MAX_WAITING_READS = 100;

export const waitingReadsOf = ({ volatile }: Server): readonly WaitingRead[] => volatile.reads ?? [];

/**
 * RI-1: a new leader has every committed entry, but doesn't know which ones until it commits an entry from its term.
 */
export const hasCommittedInOwnTerm = ({ persistent, volatile }: Server, { rules }: Options): boolean =>
  rules.mayReadIn(persistent.currentTerm, termAt(persistent.log, volatile.commitIndex));

export function beginReadIndex(context: StepContext, read: WaitingRead, options: Options): void {
  const { persistent, volatile } = context.server;
  if (!hasCommittedInOwnTerm(context.server, options)) {
    addReport(
      context,
      rejectedReport('RI-1', { currentTerm: persistent.currentTerm, commitIndex: volatile.commitIndex }),
    );
  }
  enqueueRead(context, { ...read, waitsFor: 'commit' }, options);
}

/** Queues a read. If the read has nothing to wait for, it is served at the end of this step. */
export function enqueueRead(context: StepContext, read: WaitingRead, options: Options): void {
  const reads = [...waitingReadsOf(context.server), read];
  if (reads.length > MAX_WAITING_READS) rejectRead(context, reads.shift()!, options);
  changeReads(context, reads);
}

/**
 * Called at the end of every step while reads are queued. Only one heartbeat round for reads runs at a time, and the
 * next round serves all reads that arrived in the meantime.
 */
export function continueReads(context: StepContext, options: Options): void {
  advanceAllReads(context, options);
  const oldestRead = waitingReadsOf(context.server).find(({ waitsFor }) => waitsFor === 'round');
  if (oldestRead === undefined || oldestRead.round <= heartbeatRoundsOf(context.server).round) return;
  beginHeartbeatRound(context, options);
  // With 0, AppendEntries goes to every follower, including those that are still catching up.
  replicate(context, 0, options);
  // A leader that is the only voter completes the round immediately.
  advanceAllReads(context, options);
}

function advanceAllReads(context: StepContext, options: Options): void {
  const oldReads = waitingReadsOf(context.server);
  const newReads = oldReads.map((read) => advanceRead(context, read, options)).filter((read) => read !== null);
  if (oldReads.some((read, i) => read !== newReads[i])) changeReads(context, newReads);
}

/** Advances a read as far as possible. Returns null once the read has been served or rejected. */
function advanceRead(context: StepContext, read: WaitingRead, options: Options): WaitingRead | null {
  const { role, leaderId } = context.server.volatile;
  if (read.waitsFor === 'apply') return awaitApply(context, read);
  if (read.waitsFor === 'leader') return leaderId === NOBODY ? rejectRead(context, read, options) : read;
  if (role.name !== 'leader') return rejectRead(context, read, options);
  return read.waitsFor === 'commit' ? awaitCommit(context, read, options) : awaitRound(context, read, options);
}

/**
 * RI-2: records commitIndex as the readIndex. Until the leader has committed in its term, commitIndex may be too low.
 */
function awaitCommit(context: StepContext, read: WaitingRead, options: Options): WaitingRead | null {
  if (!hasCommittedInOwnTerm(context.server, options)) return read;
  const readIndex = Math.max(read.readIndex, context.server.volatile.commitIndex);
  const round = heartbeatRoundsOf(context.server).round + 1;
  addReport(context, actedReportWithFacts('RI-2', { readIndex, round }));
  return awaitRound(context, { ...read, waitsFor: 'round', readIndex, round }, options);
}

/**
 * RI-3: only a round that began after the read counts, because a new leader may have been elected since an earlier one.
 */
function awaitRound(context: StepContext, read: WaitingRead, options: Options): WaitingRead | null {
  const { request, follower, readIndex, round } = read;
  const { agreedCount: ackCount, needed } = countRoundAcks(context.server, round, options);
  if (!options.rules.stillLeads(ackCount, needed)) return read;
  addReport(context, actedReportWithFacts('RI-3', { round, heard: ackCount, needed }));
  // `follower` is the server that requested a readIndex, or `NOBODY` if the read came directly from a client.
  if (follower === NOBODY) return awaitApply(context, { ...read, waitsFor: 'apply' });
  sendAfterTermWrite(
    context,
    follower,
    readIndexResponse(context.server.persistent.currentTerm, request, true, readIndex),
    options,
  );
  return null;
}

/** RI-4, RI-6: serves the read once readIndex is applied. The response includes lastApplied, for monotonic reads. */
function awaitApply(context: StepContext, read: WaitingRead): WaitingRead | null {
  const { request, readIndex } = read;
  const { lastApplied } = context.server.volatile;
  if (lastApplied < readIndex) return read;
  if (readIndex > 0) addReport(context, actedReportWithFacts('RI-4', { readIndex, lastApplied }));
  emitEffect(context, clientResponse(request, { status: 'read', index: lastApplied }));
  return null;
}

/** A read has no side effects, so the client can safely retry it on another server. */
export function rejectRead(context: StepContext, { request, follower }: WaitingRead, options: Options): null {
  if (follower === NOBODY) redirectClient(context, request, 'CL-1');
  else
    sendAfterTermWrite(
      context,
      follower,
      readIndexResponse(context.server.persistent.currentTerm, request, false, 0),
      options,
    );
  return null;
}
