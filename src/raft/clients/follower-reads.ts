/** RI-5: a follower answers a read itself, once its leader has told it how far it must have applied (diss. §6.4). */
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

/** A readIndex was confirmed after its read had begun. So it holds however late it comes, and whoever leads by then. */
export function handleReadIndexResponse(turn: Turn, response: ReadIndexResponse, options: Options): void {
  const reads = waitingReadsOf(turn.server);
  const place = reads.findIndex(({ request, waitsFor }) => request === response.request && waitsFor === 'leader');
  const read = reads[place];
  if (read === undefined) return;
  if (!response.success) {
    rejectRead(turn, read, options);
    changeReads(turn, reads.toSpliced(place, 1));
    return;
  }
  const { lastApplied } = turn.server.volatile;
  const readIndex = Math.max(read.readIndex, response.readIndex);
  if (lastApplied < readIndex) report(turn, rejectedReport('RI-4', { readIndex, lastApplied }));
  changeReads(turn, reads.with(place, { ...read, waitsFor: 'apply', readIndex }));
  // A question that this one has overtaken may be lost, and its read would wait for ever.
  const overtaken = reads.slice(0, place).findLast(({ waitsFor }) => waitsFor === 'leader');
  if (overtaken !== undefined) sendRequest(turn, overtaken, options);
}
