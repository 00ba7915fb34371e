/**
 * Broken rules that preserve all five safety properties but still give a client a wrong result.
 *
 * `number` is a stable reference number, `short` names the broken rule, and `change` replaces one function of `Rules`.
 */
import type { Mutant } from './define.ts';

export const CLIENT_MUTANTS = {
  executesRepeats: {
    rule: 'CL-3',
    number: 'M28',
    short: 'detection of duplicate commands',
    change: { logged: ({ clientId: _id, sequenceNum: _number, firstUnanswered: _first, ...command }) => command },
  },
  readsBeforeCommit: {
    rule: 'RI-1',
    number: 'M26',
    short: 'restriction on reads served by new leaders',
    change: { mayReadIn: () => true },
  },
  readsUnconfirmed: {
    rule: 'RI-3',
    number: 'M25',
    short: 'leadership check for reads',
    change: { stillLeads: () => true },
  },
  leasesWithoutLoyalty: {
    rule: 'LL-2',
    number: 'M27',
    short: 'rule that leases require leader stickiness',
    change: { mayLease: () => true },
  },
  votesAfterRestart: {
    rule: 'LL-2',
    number: 'M41',
    short: 'ban on voting right after a restart',
    change: { waitsAfterRestart: () => false },
  },
} as const satisfies Record<string, Mutant>;
