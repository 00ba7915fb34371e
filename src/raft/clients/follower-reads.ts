/** Follower reads (diss. §6.4): a follower gets a readIndex from the leader, then serves the read itself. */
import { APPLY_BEFORE_READING_RULE, FOLLOWER_READ_RULE } from '../catalog/ids.ts';
import { sendAfterTermWrite } from '../core/durability.ts';
import { readIndexRequest, type ReadIndexRequest, type ReadIndexResponse } from '../core/messages.ts';
import { reportRejected, reportTookEffect } from '../core/reports.ts';
import { changeReads, type StepContext } from '../core/step-context.ts';
import { NO_INDEX, NO_ROUND, NOBODY, type ServerId, type WaitingRead } from '../core/types.ts';
import { beginReadIndex, enqueueRead, rejectRead, waitingReadsOf } from './read-index.ts';

export function requestReadIndex(context: StepContext, read: WaitingRead): void {
  reportTookEffect(context, FOLLOWER_READ_RULE, { leaderId: context.server.volatile.leaderId });
  sendRequest(context, read);
  enqueueRead(context, { ...read, waitsFor: 'leader' });
}

function sendRequest(context: StepContext, { request }: WaitingRead): void {
  const { persistent, volatile } = context.server;
  if (volatile.leaderId === NOBODY) return;
  sendAfterTermWrite(context, volatile.leaderId, readIndexRequest(persistent.currentTerm, request));
}

export function handleReadIndexRequest(
  context: StepContext,
  from: ServerId,
  { term, request }: ReadIndexRequest,
): void {
  const { currentTerm } = context.server.persistent;
  const read: WaitingRead = { request, follower: from, waitsFor: 'commit', readIndex: NO_INDEX, round: NO_ROUND };
  if (context.server.volatile.role.name === 'leader' && term === currentTerm) {
    beginReadIndex(context, read);
    return;
  }
  reportRejected(context, FOLLOWER_READ_RULE, { term, currentTerm });
  rejectRead(context, read);
}

/**
 * The leader confirmed the readIndex after the read began, so it stays valid even if the reply is late or the leader
 * has changed.
 */
export function handleReadIndexResponse(context: StepContext, response: ReadIndexResponse): void {
  const reads = waitingReadsOf(context.server);
  const position = reads.findIndex(({ request, waitsFor }) => request === response.request && waitsFor === 'leader');
  const read = reads[position];
  if (read === undefined) return;
  if (!response.success) {
    rejectRead(context, read);
    changeReads(context, reads.toSpliced(position, 1));
    return;
  }
  const { lastApplied } = context.server.volatile;
  const readIndex = Math.max(read.readIndex, response.readIndex);
  if (lastApplied < readIndex) reportRejected(context, APPLY_BEFORE_READING_RULE, { readIndex, lastApplied });
  changeReads(context, reads.with(position, { ...read, waitsFor: 'apply', readIndex }));
  // An earlier request that is still unanswered may have been lost. Resend it, or its read could wait forever.
  const unansweredRead = reads.slice(0, position).findLast(({ waitsFor }) => waitsFor === 'leader');
  if (unansweredRead !== undefined) sendRequest(context, unansweredRead);
}
