import type { GlossarySection } from './types.ts';

export const snapshots: GlossarySection = {
  title: 'Snapshots',
  entries: [
    {
      name: 'Snapshot',
      aliases: ['log compaction', 'compaction', 'lastIncludedIndex', 'log size'],
      definition:
        'A snapshot stores the state machine on disk, with lastIncludedIndex and lastIncludedTerm. The server can then discard the entries that it covers.',
      section: '§7, diss. §5',
      links: [
        'lesson/what-may-go',
        'lesson/entry-3-is-gone',
        'scenario/own-snapshots',
        'question/q28',
        'rule/SN-1',
        'act/compact',
        'act/compactAfter',
      ],
    },
    {
      name: 'InstallSnapshot',
      aliases: ['install snapshot', 'snapshot transfer', 'chunk'],
      definition:
        'Who lacks entries that its leader has dropped is sent the leader’s snapshot in parts. Then entries follow as usual.',
      section: '§7, diss. §5.1',
      links: [
        'lesson/entry-3-is-gone',
        'lesson/snapshot-meets-log',
        'scenario/install-snapshot',
        'scenario/snapshot-replaces-log',
        'scenario/late-snapshot',
        'question/q29',
        'question/q30',
        'rule/SN-3',
        'rule/SN-7',
      ],
    },
  ],
};
