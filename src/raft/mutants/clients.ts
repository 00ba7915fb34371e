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
    label: 'Servers ignore sessions and execute duplicate commands',
    help: 'Each command carries a session ID and a sequence number. Without them, the state machine treats a retry as a new command.',
    change: { logged: ({ clientId: _id, sequenceNum: _number, firstUnanswered: _first, ...command }) => command },
  },
  readsBeforeCommit: {
    rule: 'RI-1',
    number: 'M26',
    short: 'restriction on reads at a new leader',
    label: 'A new leader serves reads before committing an entry from its term',
    help: 'A leader must commit an entry from its current term before it serves reads. Until then, it may not have applied a write that the previous leader acknowledged.',
    change: { mayReadIn: () => true },
  },
  readsUnconfirmed: {
    rule: 'RI-3',
    number: 'M25',
    short: 'leadership check for reads',
    label: 'A leader serves reads without confirming that it is still the leader',
    help: 'A majority must acknowledge a heartbeat that was sent after the read arrived. Otherwise, a newer leader may already have changed the value.',
    change: { stillLeads: () => true },
  },
  leasesWithoutLoyalty: {
    rule: 'LL-2',
    number: 'M27',
    short: 'stickiness requirement for leases',
    label: 'A leader relies on its lease without leader stickiness',
    help: 'A lease needs leader stickiness. Otherwise, a server can acknowledge a heartbeat and then immediately vote for another candidate.',
    change: { mayLease: () => true },
  },
  votesAfterRestart: {
    rule: 'LL-2',
    number: 'M41',
    short: 'voting delay after a restart',
    label: 'A restarted server votes immediately, although a lease may depend on it',
    help: 'A restarted server does not remember when it last heard from a leader, so it waits for the minimum election timeout before it votes.',
    change: { waitsAfterRestart: () => false },
  },
} as const satisfies Record<string, Mutant>;
