/** The rules for snapshots and log compaction (§7, Figure 13). */
import { type RuleEntry, snapshot } from './define.ts';

export const SNAPSHOT_RULES = {
  'SN-1': snapshot(
    '§7, diss. §5.1',
    'A server puts a snapshot in place of entries that it has applied, and of no others.',
  ),
  'SN-2': snapshot(
    '§7, diss. §5.1.3',
    'Entries go only when the snapshot that stands for them is on disk.',
    'One write puts the snapshot on disk and takes the entries off it.',
  ),
  'SN-3': snapshot('§7, diss. §5.1', 'A follower whose next entry the leader has dropped is sent the snapshot.'),
  'SN-4': snapshot('§7, diss. §5.1', 'Each part of a snapshot is a sign of life, unless its term is over.'),
  'SN-5': snapshot('§7, diss. §5.1', 'Parts are taken in order; the next is sent when the one before has arrived.'),
  'SN-6': snapshot('diss. §5.1', 'A snapshot that ends at or before the server’s commitIndex changes nothing.'),
  'SN-7': snapshot(
    '§7, diss. §5.1',
    'A log with the snapshot’s last entry keeps later entries and may delete the covered ones.',
  ),
  'SN-8': snapshot('§7, diss. §5.1', 'Any other log goes, and the snapshot takes its place.'),
  'SN-9': snapshot(
    'diss. §5.1.3',
    'What a snapshot covers matches whatever a leader sends.',
    'The consistency check takes it so, and is reported as AE-2.',
  ),
  'SN-10': snapshot(
    '§7, diss. §5.1',
    'A leader may drop entries that a follower still lacks.',
    'Nobody asks about followers when a server takes a snapshot.',
  ),
} as const satisfies Record<string, RuleEntry>;
