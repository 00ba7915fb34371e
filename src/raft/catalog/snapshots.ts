/**
 * The rules for snapshots and log compaction (§7, Figure 13).
 *
 * Each rule has its sources, a statement, and optionally a note on how the simulator implements it.
 */
import { defineSnapshotRule, type RuleDescription } from './define.ts';
import type { RuleId } from './names.ts';

export const SNAPSHOT_RULES = {
  'SN-1': defineSnapshotRule(
    '§7, diss. §5.1',
    'A server compacts its log by replacing entries with a snapshot. The snapshot covers only entries that the server has applied.',
  ),
  'SN-2': defineSnapshotRule(
    '§7, diss. §5.1',
    'A server discards log entries only after the snapshot that covers them is on stable storage.',
    'A single atomic disk write stores the snapshot and discards the entries that it covers.',
  ),
  'SN-3': defineSnapshotRule(
    '§7, diss. §5.1',
    'The leader sends InstallSnapshot when it has already compacted the next entry that a follower needs.',
  ),
  'SN-4': defineSnapshotRule(
    '§7, diss. §5.1',
    'A follower rejects InstallSnapshot from an earlier term. Otherwise, each chunk resets the follower’s election timer.',
  ),
  'SN-5': defineSnapshotRule(
    '§7, diss. §5.1',
    'A follower accepts snapshot chunks in order, and the leader sends the next chunk after the previous one is acknowledged.',
  ),
  'SN-6': defineSnapshotRule(
    'etcd',
    'A follower ignores a snapshot whose lastIncludedIndex is at or below its own commitIndex.',
  ),
  'SN-7': defineSnapshotRule(
    '§7, diss. §5.1',
    'If a follower’s log contains the last entry that a snapshot covers, the follower keeps the entries after it and may discard the covered ones.',
  ),
  'SN-8': defineSnapshotRule(
    '§7, diss. §5.1',
    'If a follower’s log does not contain the last entry that a snapshot covers, the follower discards its entire log and loads the snapshot, including its configuration.',
  ),
  'SN-9': defineSnapshotRule(
    'etcd',
    'In the consistency check, a follower treats the entries covered by its snapshot as matching the leader’s log.',
    'The dissertation notes only that the previous entry may have been compacted (§5.1.3). The simulator handles this case as etcd does, and lists it under the rule “Consistency check” (AE-2).',
  ),
  'SN-10': defineSnapshotRule(
    '§7, diss. §5.1',
    'A leader may compact entries that a follower has not received yet.',
    'A server does not check any follower’s progress before it takes a snapshot.',
  ),
} as const satisfies Partial<Record<RuleId, RuleDescription>>;
