import type { GlossarySection } from './types.ts';

export const safety: GlossarySection = {
  title: 'Safety',
  entries: [
    {
      name: 'Safety',
      aliases: ['safety property', 'safety argument', 'state machine safety', 'correctness', 'invariant', 'Figure 3'],
      definition:
        'Safety means that nothing wrong ever happens: no two servers apply different entries at the same index. The panel Safety checks it on every event.',
      section: '§5.4, diss. §3.6',
      links: [
        'lesson/the-whole-log',
        'lesson/figure-8',
        'scenario/figure-8',
        'scenario/forgotten-vote',
        'question/q05',
        'rule/RV-3',
        'rule/CM-1',
      ],
    },
    {
      name: 'Liveness',
      aliases: ['progress', 'availability', 'available'],
      definition:
        'Liveness means that something good happens in the end: somebody leads, and writes are committed. For that Raft needs a majority that is up and connected, and messages far faster than its timeouts.',
      section: '§5.6, diss. §3.9',
      links: [
        'lesson/random-timeouts',
        'lesson/sizes',
        'scenario/random-timeouts',
        'scenario/four-servers',
        'question/q25',
        'rule/EL-7',
      ],
    },
    {
      name: 'Up-to-date',
      aliases: ['uptodate', 'election restriction', 'log comparison', 'last log term'],
      definition:
        'Of two logs, the one whose last entry has the later term is more up-to-date. With the same last term it is the longer one.',
      section: '§5.4.1, diss. §3.6.1',
      links: [
        'lesson/the-whole-log',
        'lesson/figure-7/who-votes',
        'scenario/figure-7',
        'question/q06',
        'question/q05',
        'rule/RV-3',
      ],
    },
    {
      name: 'Election Safety',
      aliases: ['one leader per term', 'two leaders in one term'],
      definition: 'A term has at most one leader, because each server has one vote in it and a majority is needed.',
      section: '§5.2, diss. §3.4',
      links: ['lesson/one-leader-per-term', 'scenario/forgotten-vote', 'question/q02', 'rule/RV-2', 'rule/EL-3'],
    },
    {
      name: 'Log Matching',
      aliases: ['log matching property'],
      definition: 'Logs that hold an entry of the same index and term are identical up to that entry.',
      section: '§5.3, diss. §3.5',
      links: ['lesson/figure-7', 'scenario/figure-7', 'question/q08', 'rule/AE-2'],
    },
    {
      name: 'Leader Completeness',
      aliases: ['leader completeness property'],
      definition: 'An entry that was committed in some term is in the log of the leader of every later term.',
      section: '§5.4, diss. §3.6',
      links: ['lesson/the-whole-log', 'lesson/deposed-leader/why-safe', 'question/q24', 'rule/RV-3'],
    },
    {
      name: 'Entries of earlier terms',
      aliases: ['Figure 8', 'previous term', 'earlier term', 'older term', 'current-term rule', 'own term'],
      definition:
        'Copies on a majority do not commit an entry of an earlier term. It is committed together with a later entry of the leader’s own term.',
      section: '§5.4.2, diss. §3.6.2',
      links: [
        'lesson/figure-8',
        'lesson/figure-8-rule',
        'scenario/figure-8',
        'scenario/figure-8-with-rule',
        'question/q05',
        'rule/CM-1',
        'rule/CM-2',
      ],
    },
    {
      name: 'Persistent state',
      aliases: ['stable storage', 'on disk', 'fsync', 'durability', 'durable', 'volatile state', 'recovery'],
      definition: 'currentTerm, votedFor and the log are on disk before a server answers. A crash takes all the rest.',
      section: '§5.1, diss. §3.8',
      links: [
        'lesson/lost-promises',
        'lesson/commit-index',
        'scenario/forgotten-vote',
        'scenario/forgotten-entry',
        'question/q09',
        'question/q10',
        'rule/PS-1',
        'rule/PS-4',
        'act/diskLatency',
      ],
    },
  ],
};
