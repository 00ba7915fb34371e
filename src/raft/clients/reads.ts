/** Handles reads that bypass the log (§8, diss. §6.4). The read mode determines what a read must wait for. */
import { redirectClient } from './requests.ts';
import { actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { requestReadIndex } from './follower-reads.ts';
import { enqueueRead, beginReadIndex, hasCommittedInOwnTerm } from './read-index.ts';
import { heartbeatRoundsOf, usesLeases } from '../replication/heartbeat-rounds.ts';
import { addReport, type StepContext } from '../core/step-context.ts';
import { type Index, NOBODY, type Options, type ReadMode, type RequestId, type WaitingRead } from '../core/types.ts';

/**
 * RI-6: in every mode, the read waits until lastApplied reaches `lastSeenIndex`, the highest index that the client has
 * seen.
 */
export function handleRead(
  context: StepContext,
  request: RequestId,
  mode: ReadMode,
  lastSeenIndex: Index,
  options: Options,
): void {
  const { role, leaderId, lastApplied } = context.server.volatile;
  // `follower` and `round` are set only for a read that a follower forwards or that waits for a heartbeat round.
  const read: WaitingRead = { request, follower: NOBODY, waitsFor: 'apply', readIndex: lastSeenIndex, round: 0 };
  // The modes 'any' and 'leader' read local state without a check, at any server or only at a leader. With 'follower',
  // a follower asks the leader for a readIndex.
  if (role.name !== 'leader' && mode !== 'any') {
    if (mode === 'follower' && leaderId !== NOBODY) requestReadIndex(context, read, options);
    else redirectClient(context, request, 'CL-1');
  } else if (mode === 'any' || mode === 'leader' || (mode === 'lease' && holdsLease(context, options))) {
    if (lastSeenIndex > lastApplied) addReport(context, rejectedReport('RI-6', { seen: lastSeenIndex, lastApplied }));
    enqueueRead(context, read, options);
  } else {
    beginReadIndex(context, read, options);
  }
}

/** LL-1 to LL-3: whether the leader may serve a read from its lease. If not, the read falls back to ReadIndex. */
function holdsLease(context: StepContext, options: Options): boolean {
  const { server, clock } = context;
  if (clock === undefined || !usesLeases(options)) {
    addReport(context, rejectedReport('LL-2', { leases: Number(options.leases === true) }));
    return false;
  }
  if (!hasCommittedInOwnTerm(server, options)) {
    addReport(context, rejectedReport('LL-3', { currentTerm: server.persistent.currentTerm }));
    return false;
  }
  const facts = { now: clock.now, leaseUntil: heartbeatRoundsOf(server).leaseUntil };
  const isLeaseValid = facts.now < facts.leaseUntil;
  addReport(context, isLeaseValid ? actedReportWithFacts('LL-3', facts) : rejectedReport('LL-1', facts));
  return isLeaseValid;
}

/** Whether a report says that a leader served a read from its lease. */
export const isLeaseRead = ({ rule, verdict }: Fired): boolean => rule === 'LL-3' && verdict === 'acted';
