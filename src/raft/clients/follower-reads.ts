/** Follower reads (RI-5, diss. §6.4): a follower gets a readIndex from the leader, then serves the read itself. */
import { sendAfterTermWrite } from '../core/durability.ts';
import { actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { type ReadIndexRequest, readIndexRequest, type ReadIndexResponse } from '../core/messages.ts';
import { enqueueRead, beginReadIndex, waitingReadsOf, rejectRead } from './read-index.ts';
import { changeReads, addReport, type StepContext } from '../core/step-context.ts';
import { NOBODY, type Options, type ServerId, type WaitingRead } from '../core/types.ts';

export function requestReadIndex(context: StepContext, read: WaitingRead, options: Options): void {
  addReport(context, actedReportWithFacts('RI-5', { leaderId: context.server.volatile.leaderId }));
  sendRequest(context, read, options);
  enqueueRead(context, { ...read, waitsFor: 'leader' }, options);
}

function sendRequest(context: StepContext, { request }: WaitingRead, options: Options): void {
  const { persistent, volatile } = context.server;
  if (volatile.leaderId === NOBODY) return;
  sendAfterTermWrite(context, volatile.leaderId, readIndexRequest(persistent.currentTerm, request), options);
}

export function handleReadIndexRequest(
  context: StepContext,
  from: ServerId,
  { term, request }: ReadIndexRequest,
  options: Options,
): void {
  const { currentTerm } = context.server.persistent;
  // The read first waits for a commit in the leader's term. It has no readIndex or heartbeat round yet.
  const read: WaitingRead = { request, follower: from, waitsFor: 'commit', readIndex: 0, round: 0 };
  if (context.server.volatile.role.name === 'leader' && term === currentTerm) {
    beginReadIndex(context, read, options);
    return;
  }
  addReport(context, rejectedReport('RI-5', { term, currentTerm }));
  rejectRead(context, read, options);
}

/**
 * The leader confirmed the readIndex after the read began, so it stays valid even if the reply is late or the leader
 * has changed.
 */
export function handleReadIndexResponse(context: StepContext, response: ReadIndexResponse, options: Options): void {
  const reads = waitingReadsOf(context.server);
  const position = reads.findIndex(({ request, waitsFor }) => request === response.request && waitsFor === 'leader');
  const read = reads[position];
  if (read === undefined) return;
  if (!response.success) {
    rejectRead(context, read, options);
    changeReads(context, reads.toSpliced(position, 1));
    return;
  }
  const { lastApplied } = context.server.volatile;
  const readIndex = Math.max(read.readIndex, response.readIndex);
  if (lastApplied < readIndex) addReport(context, rejectedReport('RI-4', { readIndex, lastApplied }));
  changeReads(context, reads.with(position, { ...read, waitsFor: 'apply', readIndex }));
  // An earlier request that is still unanswered may have been lost. Resend it, or its read could wait forever.
  const unansweredRead = reads.slice(0, position).findLast(({ waitsFor }) => waitsFor === 'leader');
  if (unansweredRead !== undefined) sendRequest(context, unansweredRead, options);
}
