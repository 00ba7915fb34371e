import type { GlossarySection } from './types.ts';

export const clients: GlossarySection = {
  title: 'Clients',
  entries: [
    {
      name: 'Unknown outcome',
      aliases: ['client', 'no answer', 'redirect', 'lost write'],
      definition:
        'A client that gets no answer cannot know whether its write was done: it may still be committed, or be gone.',
      section: '§8, diss. §6.3',
      links: [
        'lesson/leader-crashes',
        'scenario/leader-crash-before-append',
        'scenario/leader-crash-entry-survives',
        'question/q14',
        'rule/LR-2',
        'rule/AE-9',
        'act/write',
      ],
    },
    {
      name: 'Duplicate',
      aliases: ['duplicated command', 'retry', 'at least once', 'idempotent'],
      definition:
        'A message that comes twice does no harm in Raft. A command that a client sends twice may be carried out twice, unless servers recognise it.',
      section: '§5.5, §8, diss. §6.3',
      links: [
        'lesson/send-it-again',
        'scenario/retry-twice',
        'question/q14',
        'lesson/an-ordered-log/old-message',
        'act/retries',
        'rule/AE-8',
        'act/duplicate',
        'act/duplication',
      ],
    },
    {
      name: 'Exactly once',
      aliases: ['session', 'client session', 'serial number', 'sequence number', 'deduplication', 'at most once'],
      definition:
        'In a session a client numbers its commands. The state machine keeps their answers, and does not execute a repeated one again.',
      section: '§8, diss. §6.3',
      links: [
        'lesson/send-it-again',
        'scenario/retry-with-session',
        'scenario/two-copies',
        'scenario/retry-after-snapshot',
        'question/q38',
        'rule/CL-3',
        'rule/CL-2',
        'act/option/sessions',
      ],
    },
    {
      name: 'Session expiry',
      aliases: ['expired session', 'session timeout'],
      definition:
        'Servers drop old sessions, all at the same entry. A command of such a session is refused, since it may be a repeat.',
      section: 'diss. §6.3',
      links: [
        'lesson/send-it-again/expired',
        'scenario/session-expired',
        'question/q39',
        'rule/CL-4',
        'rule/CL-5',
        'act/mostSessions',
      ],
    },
    {
      name: 'Linearizability',
      aliases: [
        'linearizable',
        'linearisable',
        'linearisability',
        'linearization point',
        'strong consistency',
        'client history',
      ],
      definition:
        'Each operation seems to take effect once, at one moment between its call and its answer, on a single copy of the data.',
      section: '§8, diss. §6.3',
      links: ['lesson/stale-read', 'scenario/stale-read', 'scenario/retry-twice', 'question/q34', 'act/read'],
    },
    {
      name: 'Stale read',
      aliases: ['read', 'read-only', 'old value', 'local read'],
      definition:
        'A read is stale if it misses a write that was done before it began. That can happen at a follower, and at a leader that does not know of its successor.',
      section: '§8, diss. §6.4',
      links: [
        'lesson/stale-read',
        'lesson/ask-a-majority',
        'scenario/stale-read',
        'scenario/read-through-log',
        'question/q35',
        'rule/RI-3',
        'act/read',
      ],
    },
    {
      name: 'Read index',
      aliases: ['ReadIndex', 'quorum read', 'linearizable read'],
      definition:
        'A leader that has committed in its term notes its commitIndex, and asks a majority whether it still leads. It answers the read once it has applied up to that index.',
      section: '§8, diss. §6.4',
      links: [
        'lesson/ask-a-majority',
        'lesson/new-leader-waits',
        'scenario/read-index',
        'scenario/new-leader-waits',
        'question/q36',
        'question/q15',
        'rule/RI-1',
        'rule/RI-2',
        'rule/RI-3',
        'rule/RI-4',
      ],
    },
    {
      name: 'Follower read',
      aliases: ['read replica', 'replica read'],
      definition: 'A follower asks its leader for a readIndex, applies up to there, and answers from its own store.',
      section: 'diss. §6.4',
      links: ['lesson/reading-at-followers/follower', 'scenario/follower-read', 'question/q37', 'rule/RI-5'],
    },
    {
      name: 'Monotonic reads',
      aliases: ['read your writes', 'sequential consistency', 'back in time'],
      definition:
        'A client names the highest index it has seen, and gets no answer from an older state. It may still miss what other clients have written.',
      section: 'diss. §6.4.1',
      links: [
        'lesson/reading-at-followers',
        'scenario/monotonic-reads',
        'scenario/reads-go-back',
        'question/q37',
        'rule/RI-6',
        'act/option/monotonicReads',
      ],
    },
    {
      name: 'Lease',
      aliases: ['leader lease', 'lease read'],
      definition:
        'For the time of its lease a leader answers reads without asking anybody. That relies on loyal voters, and on clocks that run at nearly the same speed.',
      section: '§8, diss. §6.4.1',
      links: [
        'lesson/leases',
        'scenario/lease-read',
        'scenario/lease-without-loyalty',
        'scenario/lease-restarted-voter',
        'question/q16',
        'rule/LL-1',
        'rule/LL-2',
        'rule/LL-3',
        'act/option/leases',
      ],
    },
    {
      name: 'Clock drift',
      aliases: ['clock skew', 'slow clock', 'suspended machine'],
      definition:
        'Clocks run at different speeds, or stop. That endangers no committed entry, but it can make a lease read stale.',
      section: 'diss. §6.4.1',
      links: [
        'lesson/leases/slow',
        'scenario/lease-slow-clock',
        'scenario/lease-fast-voters',
        'scenario/lease-paused',
        'scenario/lease-stalled',
        'question/q40',
        'rule/LL-2',
        'act/drift',
        'act/driftBound',
      ],
    },
  ],
};
