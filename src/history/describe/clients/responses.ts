/** Describes the responses that a server sent to clients. */
import { MAX_WAITING_READS, waitingReadsOf } from '../../../raft/clients/read-index.ts';
import { isLeaseRead } from '../../../raft/clients/reads.ts';
import { blockingTransferTarget } from '../availability/transfer.ts';
import type { ServingHappening } from '../client-happening.ts';
import type { ServedRequest } from '../../../sim/state/envelope.ts';
import { clientCommandText } from '../../../sim/state/state-machine.ts';
import type { SimEvent } from '../../../sim/state/types.ts';

type HappeningOf<What extends ServingHappening['what']> = Extract<ServingHappening, { what: What }>;

export const responseHappenings = (event: SimEvent): ServingHappening[] =>
  event.served.map((servedRequest) => describeResponse(event, servedRequest));

function describeResponse(event: SimEvent, servedRequest: ServedRequest): ServingHappening {
  // `asked` is the client's request, and `told` is the server's response.
  const { client, command, way: readMode } = servedRequest.asked;
  const { answer, result, remark } = servedRequest.told;
  const text = clientCommandText(command);
  if (answer.status === 'notLeader') {
    const leader = answer.leaderId;
    if (readMode !== undefined)
      return { what: 'rejectsRead', client, leader, because: rejectionReason(event, servedRequest) };
    const transferee = blockingTransferTarget(event);
    return { what: 'redirectsClient', client, leader, command: text, ...(transferee !== undefined && { transferee }) };
  }
  if (answer.status === 'unknown' || command['op'] !== 'get')
    return { what: 'answersClient', client, command: text, status: statusOf(servedRequest), result };
  const value = remark === 'noValue' ? null : result;
  return {
    what: 'answersRead',
    client,
    key: String(command['key']),
    value,
    index: answer.index,
    by: servedBy(event, servedRequest),
  };
}

function statusOf({ asked, told: { answer, remark } }: ServedRequest): HappeningOf<'answersClient'>['status'] {
  if (answer.status === 'unknown') return 'unknown';
  if (remark === 'repeated' || remark === 'expired') return remark;
  return asked.command['op'] === 'register' ? 'registered' : 'applied';
}

/** Returns what the read was waiting for before this event, or undefined if the read has just arrived. */
function previousWaitOf({ before, envelope }: SimEvent, { asked }: ServedRequest) {
  if (envelope?.body === asked) return undefined;
  return waitingReadsOf(before!).find(({ request }) => request === asked.request)?.waitsFor;
}

function servedBy(event: SimEvent, servedRequest: ServedRequest): HappeningOf<'answersRead'>['by'] {
  const { way: readMode = 'log' } = servedRequest.asked;
  const previousWait = previousWaitOf(event, servedRequest);
  if (previousWait === 'apply') return 'applying';
  if (previousWait === 'leader') return 'follower';
  // A leader falls back to ReadIndex when it receives a follower read or has no valid lease.
  return readMode === 'follower' || (readMode === 'lease' && !event.fired.some(isLeaseRead)) ? 'readIndex' : readMode;
}

function rejectionReason(event: SimEvent, servedRequest: ServedRequest): HappeningOf<'rejectsRead'>['because'] {
  const previousWait = previousWaitOf(event, servedRequest);
  if (previousWait !== undefined && waitingReadsOf(event.after!).length === MAX_WAITING_READS) return 'tooMany';
  return previousWait === 'leader' ? 'noReadIndex' : 'notLeader';
}
