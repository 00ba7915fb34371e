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
import { beginRound, countRound, roundsOf } from '../replication/heartbeat-rounds.ts';
import { changeReads, emit, report, type Turn } from '../core/turn.ts';
import { NOBODY, type Options, type Server, type WaitingRead } from '../core/types.ts';

/** Beyond this limit, a server rejects its oldest read. Otherwise, an isolated server would queue reads forever. */
export const MAX_WAITING_READS = 100;

export const waitingReadsOf = ({ volatile }: Server): readonly WaitingRead[] => volatile.reads ?? [];

/**
 * RI-1: a new leader has every committed entry, but doesn't know which ones until it commits an entry from its term.
 */
export const knowsCommitIndex = ({ persistent, volatile }: Server, { rules }: Options): boolean =>
  rules.mayReadIn(persistent.currentTerm, termAt(persistent.log, volatile.commitIndex));

export function beginReadIndex(turn: Turn, read: WaitingRead, options: Options): void {
  const { persistent, volatile } = turn.server;
  if (!knowsCommitIndex(turn.server, options)) {
    report(turn, rejectedReport('RI-1', { currentTerm: persistent.currentTerm, commitIndex: volatile.commitIndex }));
  }
  enqueueRead(turn, { ...read, waitsFor: 'commit' }, options);
}

/** Queues a read. If the read has nothing to wait for, it is served at the end of this step. */
export function enqueueRead(turn: Turn, read: WaitingRead, options: Options): void {
  const reads = [...waitingReadsOf(turn.server), read];
  if (reads.length > MAX_WAITING_READS) rejectRead(turn, reads.shift()!, options);
  changeReads(turn, reads);
}

/**
 * Called at the end of every step while reads are queued. Only one heartbeat round for reads runs at a time, and the
 * next round serves all reads that arrived in the meantime.
 */
export function continueReads(turn: Turn, options: Options): void {
  advanceAll(turn, options);
  const oldestRead = waitingReadsOf(turn.server).find(({ waitsFor }) => waitsFor === 'round');
  if (oldestRead === undefined || oldestRead.round <= roundsOf(turn.server).round) return;
  beginRound(turn, options);
  replicate(turn, 0, options);
  // A leader that is the only voter completes the round immediately.
  advanceAll(turn, options);
}

function advanceAll(turn: Turn, options: Options): void {
  const oldReads = waitingReadsOf(turn.server);
  const newReads = oldReads.flatMap((read) => advance(turn, read, options) ?? []);
  if (oldReads.some((read, i) => read !== newReads[i])) changeReads(turn, newReads);
}

/** Advances a read as far as possible. Returns null once the read has been served or rejected. */
function advance(turn: Turn, read: WaitingRead, options: Options): WaitingRead | null {
  const { role, leaderId } = turn.server.volatile;
  if (read.waitsFor === 'apply') return awaitApply(turn, read);
  if (read.waitsFor === 'leader') return leaderId === NOBODY ? rejectRead(turn, read, options) : read;
  if (role.name !== 'leader') return rejectRead(turn, read, options);
  return read.waitsFor === 'commit' ? awaitCommit(turn, read, options) : awaitRound(turn, read, options);
}

/**
 * RI-2: records commitIndex as the readIndex. Until the leader has committed in its term, commitIndex may be too low.
 */
function awaitCommit(turn: Turn, read: WaitingRead, options: Options): WaitingRead | null {
  if (!knowsCommitIndex(turn.server, options)) return read;
  const readIndex = Math.max(read.readIndex, turn.server.volatile.commitIndex);
  const round = roundsOf(turn.server).round + 1;
  report(turn, actedReportWithFacts('RI-2', { readIndex, round }));
  return awaitRound(turn, { ...read, waitsFor: 'round', readIndex, round }, options);
}

/**
 * RI-3: only a round that began after the read counts, because a new leader may have been elected since an earlier one.
 */
function awaitRound(turn: Turn, read: WaitingRead, options: Options): WaitingRead | null {
  const { request, follower, readIndex, round } = read;
  const { agreed: ackCount, needed } = countRound(turn.server, round, options);
  if (!options.rules.stillLeads(ackCount, needed)) return read;
  report(turn, actedReportWithFacts('RI-3', { round, heard: ackCount, needed }));
  if (follower === NOBODY) return awaitApply(turn, { ...read, waitsFor: 'apply' });
  sendAfterTermWrite(
    turn,
    follower,
    readIndexResponse(turn.server.persistent.currentTerm, request, true, readIndex),
    options,
  );
  return null;
}

/** RI-4, RI-6: serves the read once readIndex is applied. The response includes lastApplied, for monotonic reads. */
function awaitApply(turn: Turn, read: WaitingRead): WaitingRead | null {
  const { request, readIndex } = read;
  const { lastApplied } = turn.server.volatile;
  if (lastApplied < readIndex) return read;
  if (readIndex > 0) report(turn, actedReportWithFacts('RI-4', { readIndex, lastApplied }));
  emit(turn, clientResponse(request, { status: 'read', index: lastApplied }));
  return null;
}

/** A read has no side effects, so the client can safely retry it on another server. */
export function rejectRead(turn: Turn, { request, follower }: WaitingRead, options: Options): null {
  if (follower === NOBODY) redirectClient(turn, request, 'CL-1');
  else
    sendAfterTermWrite(
      turn,
      follower,
      readIndexResponse(turn.server.persistent.currentTerm, request, false, 0),
      options,
    );
  return null;
}
