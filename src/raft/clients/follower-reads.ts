/** Follower reads (RI-5, diss. §6.4): a follower gets a readIndex from the leader, then serves the read itself. */
import { sendAfterTermWrite } from '../core/durability.ts';
import { actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { type ReadIndexRequest, readIndexRequest, type ReadIndexResponse } from '../core/messages.ts';
import { enqueueRead, beginReadIndex, waitingReadsOf, rejectRead } from './read-index.ts';
import { changeReads, report, type Turn } from '../core/turn.ts';
import { NOBODY, type Options, type ServerId, type WaitingRead } from '../core/types.ts';

export function requestReadIndex(turn: Turn, read: WaitingRead, options: Options): void {
  report(turn, actedReportWithFacts('RI-5', { leaderId: turn.server.volatile.leaderId }));
  sendRequest(turn, read, options);
  enqueueRead(turn, { ...read, waitsFor: 'leader' }, options);
}

function sendRequest(turn: Turn, { request }: WaitingRead, options: Options): void {
  const { persistent, volatile } = turn.server;
  if (volatile.leaderId === NOBODY) return;
  sendAfterTermWrite(turn, volatile.leaderId, readIndexRequest(persistent.currentTerm, request), options);
}

export function handleReadIndexRequest(
  turn: Turn,
  from: ServerId,
  { term, request }: ReadIndexRequest,
  options: Options,
): void {
  const { currentTerm } = turn.server.persistent;
  const read: WaitingRead = { request, follower: from, waitsFor: 'commit', readIndex: 0, round: 0 };
  if (turn.server.volatile.role.name === 'leader' && term === currentTerm) {
    beginReadIndex(turn, read, options);
    return;
  }
  report(turn, rejectedReport('RI-5', { term, currentTerm }));
  rejectRead(turn, read, options);
}

/**
 * The leader confirmed the readIndex after the read began, so it stays valid even if the reply is late or the leader
 * has changed.
 */
export function handleReadIndexResponse(turn: Turn, response: ReadIndexResponse, options: Options): void {
  const reads = waitingReadsOf(turn.server);
  const position = reads.findIndex(({ request, waitsFor }) => request === response.request && waitsFor === 'leader');
  const read = reads[position];
  if (read === undefined) return;
  if (!response.success) {
    rejectRead(turn, read, options);
    changeReads(turn, reads.toSpliced(position, 1));
    return;
  }
  const { lastApplied } = turn.server.volatile;
  const readIndex = Math.max(read.readIndex, response.readIndex);
  if (lastApplied < readIndex) report(turn, rejectedReport('RI-4', { readIndex, lastApplied }));
  changeReads(turn, reads.with(position, { ...read, waitsFor: 'apply', readIndex }));
  // An earlier request that is still unanswered may have been lost. Resend it, or its read could wait forever.
  const unansweredRead = reads.slice(0, position).findLast(({ waitsFor }) => waitsFor === 'leader');
  if (unansweredRead !== undefined) sendRequest(turn, unansweredRead, options);
}
