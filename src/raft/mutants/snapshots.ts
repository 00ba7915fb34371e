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
    change: { installs: () => true },
  },
  dropsLogForSnapshot: {
    rule: 'SN-7',
    number: 'M29b',
    short: 'rule for keeping entries after a snapshot',
    change: { keepsLog: () => false },
  },
  refusesBelowSnapshot: {
    rule: 'SN-9',
    number: 'M35',
    short: 'consistency check’s exception for compacted entries',
    change: { consistent: (log, { prevLogIndex, prevLogTerm }) => termAt(log, prevLogIndex) === prevLogTerm },
  },
} as const satisfies Record<string, Mutant>;
