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
  event.served.map((served) => describeResponse(event, served));

function describeResponse(event: SimEvent, served: ServedRequest): ServingHappening {
  const { client, command, way: readMode } = served.asked;
  const { answer, result, remark } = served.told;
  const text = clientCommandText(command);
  if (answer.status === 'notLeader') {
    const leader = answer.leaderId;
    if (readMode !== undefined) return { what: 'rejectsRead', client, leader, because: rejectionReason(event, served) };
    const transferee = blockingTransferTarget(event);
    return { what: 'redirectsClient', client, leader, command: text, ...(transferee !== undefined && { transferee }) };
  }
  if (answer.status === 'unknown' || command['op'] !== 'get')
    return { what: 'answersClient', client, command: text, status: statusOf(served), result };
  const value = remark === 'noValue' ? null : result;
  return {
    what: 'answersRead',
    client,
    key: String(command['key']),
    value,
    index: answer.index,
    by: servedBy(event, served),
  };
}

function statusOf({ asked, told: { answer, remark } }: ServedRequest): HappeningOf<'answersClient'>['status'] {
  if (answer.status === 'unknown') return 'unknown';
  if (remark === 'repeated' || remark === 'expired') return remark;
  return asked.command['op'] === 'register' ? 'registered' : 'applied';
}

/** Returns what the read was waiting for before this event, or undefined if the read has just arrived. */
function waitedFor({ before, envelope }: SimEvent, { asked }: ServedRequest) {
  if (envelope?.body === asked) return undefined;
  return waitingReadsOf(before!).find(({ request }) => request === asked.request)?.waitsFor;
}

function servedBy(event: SimEvent, served: ServedRequest): HappeningOf<'answersRead'>['by'] {
  const { way: readMode = 'log' } = served.asked;
  const waited = waitedFor(event, served);
  if (waited === 'apply') return 'applying';
  if (waited === 'leader') return 'follower';
  // A leader falls back to ReadIndex when it receives a follower read or has no valid lease.
  return readMode === 'follower' || (readMode === 'lease' && !event.fired.some(isLeaseRead)) ? 'readIndex' : readMode;
}

function rejectionReason(event: SimEvent, served: ServedRequest): HappeningOf<'rejectsRead'>['because'] {
  const waited = waitedFor(event, served);
  if (waited !== undefined && waitingReadsOf(event.after!).length === MAX_WAITING_READS) return 'tooMany';
  return waited === 'leader' ? 'noReadIndex' : 'notLeader';
}
