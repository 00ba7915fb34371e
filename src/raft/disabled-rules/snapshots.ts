/**
 * The rules for snapshots that can be disabled. Each key names the resulting bug.
 *
 * `rule` is an id from `../catalog`, and `replacement` is the faulty function.
 */
import { termAt } from '../core/log.ts';
import type { DisabledRule } from './define.ts';

export const DISABLED_SNAPSHOT_RULES = {
  // The follower installs a snapshot even if its commitIndex already covers that snapshot.
  installsOlder: {
    rule: 'SN-6', // Stale snapshot
    requirementName: 'stale snapshot check',
    replacement: { group: 'installSnapshot', functions: { extendsPastCommitIndex: () => true } },
  },
  dropsLogForSnapshot: {
    rule: 'SN-7', // Log suffix retention
    requirementName: 'rule for keeping entries after a snapshot',
    replacement: { group: 'installSnapshot', functions: { containsLastIncludedEntry: () => false } },
  },
  keepsOldConfiguration: {
    rule: 'SN-8', // Snapshot installation
    requirementName: 'requirement to load a snapshot’s configuration',
    replacement: { group: 'installSnapshot', functions: { configurationAfterInstall: (_lastConfig, own) => own } },
  },
  // The follower rejects an AppendEntries whose prevLogIndex is inside its snapshot.
  rejectsBelowSnapshot: {
    rule: 'SN-9', // Consistency check after compaction
    requirementName: 'consistency check’s exception for compacted entries',
    replacement: {
      group: 'appendEntries',
      functions: {
        containsPrevEntry: (log, { prevLogIndex, prevLogTerm }) => termAt(log, prevLogIndex) === prevLogTerm,
      },
    },
  },
} as const satisfies Record<string, DisabledRule>;
