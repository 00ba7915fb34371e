/** What a server has answered its clients. */
import { MAX_WAITING_READS, waitingReadsOf } from '../../../raft/clients/read-index.ts';
import { isLeaseRead } from '../../../raft/clients/reads.ts';
import { blockingTransferTarget } from '../availability/transfer.ts';
import type { ServingHappening } from '../client-happening.ts';
import type { ServedRequest } from '../../../sim/state/envelope.ts';
import { clientCommandText } from '../../../sim/state/state-machine.ts';
import type { SimEvent } from '../../../sim/state/types.ts';

type Of<What extends ServingHappening['what']> = Extract<ServingHappening, { what: What }>;

export const responseHappenings = (event: SimEvent): ServingHappening[] =>
  event.served.map((served) => answerOf(event, served));

function answerOf(event: SimEvent, served: ServedRequest): ServingHappening {
  const { client, command, way } = served.asked;
  const { answer, result, remark } = served.told;
  const text = clientCommandText(command);
  if (answer.status === 'notLeader') {
    const leader = answer.leaderId;
    if (way !== undefined) return { what: 'refusesRead', client, leader, because: whyRefused(event, served) };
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

function statusOf({ asked, told: { answer, remark } }: ServedRequest): Of<'answersClient'>['status'] {
  if (answer.status === 'unknown') return 'unknown';
  if (remark === 'repeated' || remark === 'expired') return remark;
  return asked.command['op'] === 'register' ? 'registered' : 'applied';
}

/** Undefined for a read that has just arrived. */
function waitedFor({ before, envelope }: SimEvent, { asked }: ServedRequest) {
  if (envelope?.body === asked) return undefined;
  return waitingReadsOf(before!).find(({ request }) => request === asked.request)?.waitsFor;
}

function servedBy(event: SimEvent, served: ServedRequest): Of<'answersRead'>['by'] {
  const { way = 'log' } = served.asked;
  const waited = waitedFor(event, served);
  if (waited === 'apply') return 'applying';
  if (waited === 'leader') return 'follower';
  // A leader goes by ReadIndex when it is asked like a follower, or has no lease.
  return way === 'follower' || (way === 'lease' && !event.fired.some(isLeaseRead)) ? 'readIndex' : way;
}

function whyRefused(event: SimEvent, served: ServedRequest): Of<'refusesRead'>['because'] {
  const waited = waitedFor(event, served);
  if (waited !== undefined && waitingReadsOf(event.after!).length === MAX_WAITING_READS) return 'tooMany';
  return waited === 'leader' ? 'noReadIndex' : 'notLeader';
}
