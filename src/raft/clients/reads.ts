/** A read arrives that is to get by without an entry (§8, diss. §6.4). Its way decides what it must wait for. */
import { redirectClient } from './requests.ts';
import { actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { requestReadIndex } from './follower-reads.ts';
import { enqueueRead, beginReadIndex, knowsCommitIndex } from './read-index.ts';
import { roundsOf, usesLeases } from '../replication/heartbeat-rounds.ts';
import { report, type Turn } from '../core/turn.ts';
import { type Index, NOBODY, type Options, type ReadMode, type RequestId, type WaitingRead } from '../core/types.ts';

/** RI-6: whatever the way, no answer comes from a state older than `seen`. */
export function handleRead(turn: Turn, request: RequestId, way: ReadMode, seen: Index, options: Options): void {
  const { role, leaderId, lastApplied } = turn.server.volatile;
  const asked: WaitingRead = { request, follower: NOBODY, waitsFor: 'apply', readIndex: seen, round: 0 };
  if (role.name !== 'leader' && way !== 'any') {
    if (way === 'follower' && leaderId !== NOBODY) requestReadIndex(turn, asked, options);
    else redirectClient(turn, request, 'CL-1');
  } else if (way === 'any' || way === 'leader' || (way === 'lease' && holdsLease(turn, options))) {
    if (seen > lastApplied) report(turn, rejectedReport('RI-6', { seen, lastApplied }));
    enqueueRead(turn, asked, options);
  } else {
    beginReadIndex(turn, asked, options);
  }
}

/** LL-1 to LL-3: whether the leader may answer without asking anybody. If not, the read goes by ReadIndex. */
function holdsLease(turn: Turn, options: Options): boolean {
  const { server, clock } = turn;
  if (clock === undefined || !usesLeases(options)) {
    report(turn, rejectedReport('LL-2', { leases: Number(options.leases === true) }));
    return false;
  }
  if (!knowsCommitIndex(server, options)) {
    report(turn, rejectedReport('LL-3', { currentTerm: server.persistent.currentTerm }));
    return false;
  }
  const facts = { now: clock.now, leaseUntil: roundsOf(server).leaseUntil };
  const holds = facts.now < facts.leaseUntil;
  report(turn, holds ? actedReportWithFacts('LL-3', facts) : rejectedReport('LL-1', facts));
  return holds;
}

/** Whether a report says that a leader served a read from its lease. */
export const isLeaseRead = ({ rule, verdict }: Fired): boolean => rule === 'LL-3' && verdict === 'acted';
