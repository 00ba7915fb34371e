/** Disabling one of these rules preserves all five safety properties, but gives a client a wrong result. */
import { READ_INDEX_RULES } from '../clients/read-index.ts';
import { CLIENT_REQUEST_RULES } from '../clients/requests.ts';
import { replacing } from '../core/rules.ts';
import { RECOVERY_RULES } from '../persistence/recovery.ts';
import { LEASE_RULES } from '../replication/heartbeat-rounds.ts';
import type { DisabledRule } from './define.ts';

export const DISABLED_CLIENT_RULES = {
  executesRepeats: {
    rule: 'CL-3',
    referenceNumber: 'M28',
    requirementName: 'detection of duplicate commands',
    // Without its session fields, a retry looks like a new command.
    replacement: replacing(CLIENT_REQUEST_RULES, {
      commandToLog: ({ clientId: _id, sequenceNum: _number, firstUnanswered: _first, ...command }) => command,
    }),
  },
  readsBeforeCommit: {
    rule: 'RI-1',
    referenceNumber: 'M26',
    requirementName: 'restriction on reads served by new leaders',
    replacement: replacing(READ_INDEX_RULES, { hasCommittedInCurrentTerm: () => true }),
  },
  readsUnconfirmed: {
    rule: 'RI-3',
    referenceNumber: 'M25',
    requirementName: 'leadership check for reads',
    replacement: replacing(READ_INDEX_RULES, { isLeadershipConfirmed: () => true }),
  },
  leasesWithoutStickiness: {
    rule: 'LL-2',
    referenceNumber: 'M27',
    requirementName: 'rule that leases require leader stickiness',
    replacement: replacing(LEASE_RULES, { mayUseLease: () => true }),
  },
  votesAfterRestart: {
    rule: 'LL-2',
    referenceNumber: 'M41',
    requirementName: 'ban on voting right after a restart',
    replacement: replacing(RECOVERY_RULES, { delaysVoteAfterRestart: () => false }),
  },
} as const satisfies Record<string, DisabledRule>;
