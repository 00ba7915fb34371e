/** Deliberately broken rules for snapshots. */
import { termAt } from '../core/log.ts';
import type { Mutant } from './define.ts';

export const SNAPSHOT_MUTANTS = {
  installsOlder: {
    rule: 'SN-6',
    number: 'M29',
    short: 'never an older snapshot',
    label: 'A follower installs a snapshot older than what it has applied',
    help: 'A follower ignores a snapshot that ends at or before its commitIndex. Else the state machine goes back, and acknowledged entries go.',
    change: { installs: () => true },
  },
  dropsLogForSnapshot: {
    rule: 'SN-7',
    number: 'M29b',
    short: 'what follows stays',
    label: 'A snapshot takes the place of the whole log, matching or not',
    help: 'Entries behind the snapshot’s last one stay if the log matches there. They may have been counted for a majority.',
    change: { keepsLog: () => false },
  },
  refusesBelowSnapshot: {
    rule: 'SN-9',
    number: 'M35',
    short: 'what is covered matches',
    label: 'A follower refuses entries that begin below its snapshot',
    help: 'What a snapshot covers is committed, so it matches. Else entries that are sent again look like a conflict, and the leader steps back in vain.',
    change: { consistent: (log, { prevLogIndex, prevLogTerm }) => termAt(log, prevLogIndex) === prevLogTerm },
  },
} as const satisfies Record<string, Mutant>;
