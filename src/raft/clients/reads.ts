/** Handles reads that bypass the log (§8, diss. §6.4). The read mode determines what a read must wait for. */
import { reportRejected, reportTookEffect, type RuleReport } from '../core/reports.ts';
import type { StepContext } from '../core/step-context.ts';
import { type Index, NO_ROUND, NOBODY, type ReadMode, type RequestId, type WaitingRead } from '../core/types.ts';
import { heartbeatRoundsOf, usesLeases } from '../replication/heartbeat-rounds.ts';
import { requestReadIndex } from './follower-reads.ts';
import { beginReadIndex, enqueueRead, hasCommittedInOwnTerm } from './read-index.ts';
import { redirectClient } from './requests.ts';

/**
 * Monotonic reads (RI-6): in every mode, the read waits until lastApplied reaches `lastSeenIndex`, the highest index that the client
 * has seen.
 */
export function handleRead(context: StepContext, request: RequestId, mode: ReadMode, lastSeenIndex: Index): void {
  const { role, leaderId, lastApplied } = context.server.volatile;
  const read: WaitingRead = { request, follower: NOBODY, waitsFor: 'apply', readIndex: lastSeenIndex, round: NO_ROUND };
  // These modes read the local state of any server, or of a server that believes it is the leader, so they can be stale.
  const skipsLeadershipCheck = mode === 'any' || mode === 'leader';
  if (role.name !== 'leader' && mode !== 'any') {
    if (mode === 'follower' && leaderId !== NOBODY) requestReadIndex(context, read);
    else redirectClient(context, request, 'CL-1'); // Client redirection
  } else if (skipsLeadershipCheck || (mode === 'lease' && holdsLease(context))) {
    if (lastSeenIndex > lastApplied) reportRejected(context, 'RI-6', { seen: lastSeenIndex, lastApplied });
    enqueueRead(context, read);
  } else {
    beginReadIndex(context, read);
  }
}

/**
 * Whether the leader may serve a read from its lease. If not, the read falls back to ReadIndex. It reports the rules
 * "Leader lease" (LL-1), "Lease assumptions" (LL-2) and "Lease read" (LL-3).
 */
function holdsLease(context: StepContext): boolean {
  const { server, options, clock } = context;
  if (clock === undefined || !usesLeases(options)) {
    reportRejected(context, 'LL-2', { leases: Number(options.leases === true) });
    return false;
  }
  if (!hasCommittedInOwnTerm(server, options)) {
    reportRejected(context, 'LL-3', { currentTerm: server.persistent.currentTerm });
    return false;
  }
  const facts = { now: clock.now, leaseUntil: heartbeatRoundsOf(server).leaseUntil };
  const isLeaseValid = facts.now < facts.leaseUntil;
  if (isLeaseValid) reportTookEffect(context, 'LL-3', facts);
  else reportRejected(context, 'LL-1', facts);
  return isLeaseValid;
}

/** Whether a report says that a leader served a read from its lease. */
export const isLeaseRead = ({ rule, verdict }: RuleReport): boolean => rule === 'LL-3' && verdict === 'tookEffect';
