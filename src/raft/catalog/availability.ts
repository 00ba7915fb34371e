/** Snapshots (Figure 13), and what keeps a cluster available. */
import { availability, snapshot, type RuleEntry } from './define.ts';

export const AVAILABILITY_RULES = {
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

  'PV-1': availability('diss. §9.6', 'A server asks whether it would be elected before it begins a term.'),
  'PV-2': availability(
    'diss. §9.6',
    'It hears yes from those who could vote for it and have not heard a leader lately.',
  ),
  'PV-3': availability(
    'diss. §9.6',
    'The question and a yes to it change nobody’s term.',
    'Neither is a message of the term that it names.',
  ),
  'PV-4': availability('diss. §9.6', 'When a majority says yes, the election begins. A yes is not yet a vote.'),
  'PV-5': availability(
    'diss. §9.6',
    'Who hears a leader of its term stops asking.',
    'Reported as RO-2, like the end of a candidacy.',
  ),
  'PV-6': availability(
    'diss. §3.10',
    'An election that the leader asks for needs no question before it.',
    'TimeoutNow begins the election itself.',
  ),
  'PV-7': availability(
    '§5.1, diss. §3.3',
    'A leader of an earlier term is answered, so a server in a newer one is not left out.',
    'Every refusal names the term of the server that refuses (AE-1).',
  ),
  'CQ-1': availability('diss. §6.2', 'A leader that no majority has answered for an election timeout steps down.'),
  'CQ-2': availability(
    'diss. §6.2',
    'Each check begins a new count, in which the leader counts itself.',
    'The count is a part of CQ-1 and is reported with it.',
  ),
  'CQ-3': availability(
    '§6, diss. §4.2.3',
    'Who heard a leader within the shortest election timeout ignores other candidates.',
  ),
  'CQ-4': availability(
    'diss. §6.2',
    'PreVote and loyal voters need CheckQuorum, or a leader cut off from most can block all.',
    'A demand on whoever chooses the options. It was found after the dissertation (Howard and Abraham, 2020).',
  ),
  'LT-1': availability('diss. §3.10', 'A leader that hands over takes no more commands.'),
  'LT-2': availability('diss. §3.10', 'It first brings the log of its successor level with its own.'),
  'LT-3': availability('diss. §3.10', 'Then the successor starts an election at once, and loyal voters let it.'),
  'LT-4': availability('diss. §3.10', 'If nobody has taken over after an election timeout, the leader leads on.'),
} as const satisfies Record<string, RuleEntry>;
