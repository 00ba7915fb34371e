/** The rules for snapshots that can be disabled. Each key names the resulting bug. */
import { termAt } from '../core/log.ts';
import { replacing } from '../core/rules.ts';
import { APPEND_ENTRIES_RULES } from '../replication/follower.ts';
import { INSTALL_SNAPSHOT_RULES } from '../snapshots/follower.ts';
import type { DisabledRule } from './define.ts';

export const DISABLED_SNAPSHOT_RULES = {
  // The follower installs a snapshot even if its commitIndex already covers that snapshot.
  installsOlder: {
    rule: 'SN-6',
    referenceNumber: 'M29',
    requirementName: 'stale snapshot check',
    replacement: replacing(INSTALL_SNAPSHOT_RULES, { extendsPastCommitIndex: () => true }),
  },
  dropsLogForSnapshot: {
    rule: 'SN-7',
    referenceNumber: 'M29b',
    requirementName: 'rule for keeping entries after a snapshot',
    replacement: replacing(INSTALL_SNAPSHOT_RULES, { containsLastIncludedEntry: () => false }),
  },
  // The follower rejects an AppendEntries whose prevLogIndex is inside its snapshot.
  rejectsBelowSnapshot: {
    rule: 'SN-9',
    referenceNumber: 'M35',
    requirementName: 'consistency check’s exception for compacted entries',
    replacement: replacing(APPEND_ENTRIES_RULES, {
      containsPrevEntry: (log, { prevLogIndex, prevLogTerm }) => termAt(log, prevLogIndex) === prevLogTerm,
    }),
  },
} as const satisfies Record<string, DisabledRule>;
