/** The rules for snapshots that can be disabled. Each key names the faulty behavior, and `referenceNumber` is an id. */
import { termAt } from '../core/log.ts';
import type { Mutant } from './define.ts';

export const SNAPSHOT_MUTANTS = {
  // The follower installs a snapshot even if its commitIndex already covers that snapshot.
  installsOlder: {
    rule: 'SN-6',
    referenceNumber: 'M29',
    requirementName: 'stale snapshot check',
    ruleOverride: { installs: () => true },
  },
  dropsLogForSnapshot: {
    rule: 'SN-7',
    referenceNumber: 'M29b',
    requirementName: 'rule for keeping entries after a snapshot',
    ruleOverride: { keepsLog: () => false },
  },
  // The follower rejects an AppendEntries whose prevLogIndex is inside its snapshot.
  refusesBelowSnapshot: {
    rule: 'SN-9',
    referenceNumber: 'M35',
    requirementName: 'consistency check’s exception for compacted entries',
    ruleOverride: { consistent: (log, { prevLogIndex, prevLogTerm }) => termAt(log, prevLogIndex) === prevLogTerm },
  },
} as const satisfies Record<string, Mutant>;
