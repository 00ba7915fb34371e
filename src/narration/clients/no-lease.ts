/** Why a leader could not answer a read from its lease. */
import type { ServerId } from '../../raft/core/types.ts';
import type { NoLeaseReason } from '../../history/describe/client-happening.ts';
import { type RichText, S, say } from '../core/parts.ts';

export function noLeaseText(leader: ServerId, reason: NoLeaseReason): RichText {
  switch (reason) {
    case 'leasesOff':
      return say`Leases are off.`;
    case 'stickinessOff':
      return say`A lease needs leader stickiness, which is off.`;
    case 'noCommitInTerm':
      return say`${S(leader)} had no usable lease, because its commitIndex had not reached its own term.`;
    case 'sentTimeoutNow':
      return say`${S(leader)} sent TimeoutNow, so it has no lease for the rest of this term.`;
    case 'notConfirmed':
      return say`${S(leader)} has no lease yet: a lease starts when a majority replies to a new heartbeat.`;
    case 'expired':
      return say`${S(leader)}'s lease expired before a majority renewed it.`;
  }
}
