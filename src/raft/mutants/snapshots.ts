/**
 * Deliberately broken rules for snapshots.
 *
 * `number` is a stable reference number, `short` names the broken rule, and `change` replaces one function of `Rules`.
 */
import { termAt } from '../core/log.ts';
import type { Mutant } from './define.ts';

export const SNAPSHOT_MUTANTS = {
  installsOlder: {
    rule: 'SN-6',
    number: 'M29',
    short: 'stale snapshot check',
    label: 'A follower installs a snapshot that is older than its own state',
    help: 'A follower ignores a snapshot that ends at or before its commitIndex. Otherwise, the follower can roll back its state machine and lose entries that it has acknowledged.',
    change: { installs: () => true },
  },
  dropsLogForSnapshot: {
    rule: 'SN-7',
    number: 'M29b',
    short: 'retention of entries after a snapshot',
    label: 'A snapshot replaces the entire log, even if the log matches',
    help: 'If a follower has a snapshot’s last entry, it keeps the later entries, because the leader may have counted them toward a majority.',
    change: { keepsLog: () => false },
  },
  refusesBelowSnapshot: {
    rule: 'SN-9',
    number: 'M35',
    short: 'special handling of compacted entries',
    label: 'A follower rejects AppendEntries that overlaps its snapshot',
    help: 'The entries in a snapshot are committed, so they match the leader’s log. Rejecting them makes the leader decrease nextIndex for no reason.',
    change: { consistent: (log, { prevLogIndex, prevLogTerm }) => termAt(log, prevLogIndex) === prevLogTerm },
  },
} as const satisfies Record<string, Mutant>;
