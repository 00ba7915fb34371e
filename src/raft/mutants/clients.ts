/** Rules without which all five properties hold, and a client is misled all the same. */
import type { Mutant } from './define.ts';

export const CLIENT_MUTANTS = {
  executesRepeats: {
    rule: 'CL-3',
    number: 'M28',
    short: 'each command once',
    label: 'Servers ignore sessions, and execute a repeated command again',
    help: 'Each entry names its session and its number. Else a command that is sent again is taken for a new one.',
    change: { logged: ({ clientId: _id, sequenceNum: _number, firstUnanswered: _first, ...command }) => command },
  },
  readsBeforeCommit: {
    rule: 'RI-1',
    number: 'M26',
    short: 'first a commit of its own',
    label: 'A new leader serves reads before it has committed anything',
    help: 'A leader first commits an entry of its own term. Until then it may not have applied a write that its predecessor has answered.',
    change: { mayReadIn: () => true },
  },
  readsUnconfirmed: {
    rule: 'RI-3',
    number: 'M25',
    short: 'ask a majority first',
    label: 'A leader serves reads without asking whether it still leads',
    help: 'A majority must answer a heartbeat that was sent after the read came. Else a newer leader may have changed the value.',
    change: { stillLeads: () => true },
  },
  leasesWithoutLoyalty: {
    rule: 'LL-2',
    number: 'M27',
    short: 'only with loyal voters',
    label: 'A leader relies on its lease although voters are not loyal',
    help: 'A lease needs loyal voters. Else a server may answer the leader and vote for another a moment later.',
    change: { mayLease: () => true },
  },
  votesAfterRestart: {
    rule: 'LL-2',
    number: 'M41',
    short: 'wait after a restart',
    label: 'A restarted server votes at once, though a lease may rest on it',
    help: 'A restarted server has forgotten when it last heard a leader. So it waits for the shortest election timeout before it votes.',
    change: { waitsAfterRestart: () => false },
  },
} as const satisfies Record<string, Mutant>;
