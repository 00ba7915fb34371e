import type { GlossarySection } from './types.ts';

export const replication: GlossarySection = {
  title: 'Replication',
  entries: [
    {
      name: 'Consensus',
      aliases: ['agreement', 'agree'],
      definition: 'Servers agree on the same commands in the same order, and go on while a minority of them is down.',
      section: '§2, diss. §2.1',
      links: ['lesson/several-copies', 'lesson/an-ordered-log', 'scenario/log-replication', 'rule/AP-1'],
    },
    {
      name: 'Log replication',
      aliases: ['log', 'log entry', 'replication', 'replicate', 'replicated log', 'AppendEntries'],
      definition:
        'The leader appends each command to its log and sends it to its followers, again and again if need be.',
      section: '§5.3, diss. §3.5',
      links: [
        'lesson/log-replication',
        'lesson/catching-up',
        'scenario/log-replication',
        'scenario/slow-follower',
        'question/q04',
        'rule/LR-1',
        'rule/LR-3',
      ],
    },
    {
      name: 'Committed',
      aliases: ['commit', 'commitment', 'commitIndex', 'commit index', 'uncommitted'],
      definition:
        'An entry is committed once its leader has replicated it on a majority in the entry’s own term. Everything before it is committed with it.',
      section: '§5.3, §5.4.2, diss. §3.6.2',
      links: [
        'lesson/log-replication',
        'lesson/commit-index',
        'scenario/log-replication',
        'scenario/figure-8-own-term',
        'question/q04',
        'question/q10',
        'rule/CM-1',
        'rule/CM-2',
      ],
    },
    {
      name: 'Applied',
      aliases: ['apply', 'applying', 'lastApplied', 'execute', 'executed'],
      definition:
        'A server applies an entry when it knows that the entry is committed, one after the other in the order of the log.',
      section: '§5.3, diss. §3.5',
      links: [
        'lesson/log-replication/who-applied',
        'lesson/an-ordered-log',
        'scenario/log-replication',
        'rule/AP-1',
        'rule/LR-2',
      ],
    },
    {
      name: 'State machine',
      aliases: ['replicated state machine', 'RSM', 'key-value store', 'deterministic'],
      definition:
        'Every server applies the same commands in the same order, so all come to the same state. Here the state is a small key-value store.',
      section: '§2, diss. §2.1',
      links: ['lesson/an-ordered-log', 'scenario/log-replication', 'rule/AP-2', 'rule/AP-1'],
    },
    {
      name: 'Conflict',
      aliases: [
        'Figure 7',
        'conflicting entry',
        'inconsistent logs',
        'consistency check',
        'log repair',
        'backtracking',
        'overwrite',
        'overwritten',
        'truncate',
      ],
      definition:
        'Two entries conflict when they have the same index and different terms. The follower gives way: it removes its own, and all after it.',
      section: '§5.3, diss. §3.5',
      links: [
        'lesson/figure-7',
        'lesson/log-repair',
        'scenario/figure-7',
        'scenario/leader-crash-entry-lost',
        'question/q07',
        'question/q11',
        'rule/AE-3',
        'rule/AE-2',
      ],
    },
    {
      name: 'nextIndex',
      aliases: ['next index', 'matchIndex', 'match index'],
      definition:
        'For each follower a leader keeps nextIndex, the entry to send next, and matchIndex, the last one it knows to be stored there.',
      section: '§5.3, diss. §3.5',
      links: ['lesson/log-repair', 'scenario/figure-7-skipping', 'question/q11', 'rule/LR-4', 'rule/LR-5'],
    },
    {
      name: 'No-op entry',
      aliases: ['noop', 'empty entry', 'blank entry'],
      definition:
        'A new leader appends an entry that does nothing. Once that is committed, so is everything before it.',
      section: '§8, diss. §6.4',
      links: [
        'lesson/commit-index/which-entry',
        'lesson/figure-8-rule/summary',
        'scenario/whole-cluster-restart',
        'rule/EL-6',
      ],
    },
    {
      name: 'Slow follower',
      aliases: ['lagging follower', 'straggler', 'catch up', 'catching up'],
      definition: 'A write waits for a majority and no longer. Whoever is slow or down gets it later.',
      section: '§5.3, diss. §3.5',
      links: ['lesson/slow-follower', 'lesson/catching-up', 'scenario/slow-follower', 'rule/LR-3'],
    },
  ],
};
