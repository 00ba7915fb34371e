/** Disabling one of these rules preserves all five safety properties, but gives a client a wrong result. */
import type { Mutant } from './define.ts';

export const CLIENT_MUTANTS = {
  executesRepeats: {
    rule: 'CL-3',
    referenceNumber: 'M28',
    requirementName: 'detection of duplicate commands',
    // `logged` returns the command as the leader stores it. Without its session fields, a retry looks new.
    ruleOverride: { logged: ({ clientId: _id, sequenceNum: _number, firstUnanswered: _first, ...command }) => command },
  },
  readsBeforeCommit: {
    rule: 'RI-1',
    referenceNumber: 'M26',
    requirementName: 'restriction on reads served by new leaders',
    // `mayReadIn` normally requires a committed entry from the leader's current term.
    ruleOverride: { mayReadIn: () => true },
  },
  readsUnconfirmed: {
    rule: 'RI-3',
    referenceNumber: 'M25',
    requirementName: 'leadership check for reads',
    // `stillLeads` normally requires heartbeat replies from a majority.
    ruleOverride: { stillLeads: () => true },
  },
  leasesWithoutLoyalty: {
    rule: 'LL-2',
    referenceNumber: 'M27',
    requirementName: 'rule that leases require leader stickiness',
    ruleOverride: { mayLease: () => true },
  },
  votesAfterRestart: {
    rule: 'LL-2',
    referenceNumber: 'M41',
    requirementName: 'ban on voting right after a restart',
    ruleOverride: { waitsAfterRestart: () => false },
  },
} as const satisfies Record<string, Mutant>;
