import type { GlossarySection } from './types.ts';

export const elections: GlossarySection = {
  title: 'Elections',
  entries: [
    {
      name: 'Leader election',
      aliases: ['election', 'RequestVote', 'campaign', 'vote', 'voting', 'votedFor'],
      definition:
        'A follower that hears from no leader in time starts a new term and asks for votes. A majority of votes makes it the leader.',
      section: '§5.2, diss. §3.4',
      links: [
        'lesson/normal-election',
        'lesson/one-leader-per-term',
        'scenario/normal-election',
        'question/q01',
        'rule/EL-1',
        'rule/EL-3',
        'act/timeout',
      ],
    },
    {
      name: 'Majority',
      aliases: ['quorum', 'more than half', 'overlap', 'quorum intersection'],
      definition:
        'A majority, or quorum, is more than half of all servers, those that are down included. Any two majorities share a server.',
      section: '§2, diss. §2.1',
      links: [
        'lesson/a-majority',
        'lesson/sizes',
        'scenario/three-servers',
        'scenario/two-servers',
        'question/q01',
        'question/q04',
        'rule/EL-3',
        'rule/CM-1',
      ],
    },
    {
      name: 'Split vote',
      aliases: ['tie', 'tied vote', 'no winner'],
      definition:
        'When no candidate gets a majority, the term has no leader. After a timeout a candidate tries again in a new term.',
      section: '§5.2, diss. §3.4',
      links: ['lesson/split-vote', 'scenario/split-vote', 'question/q02', 'rule/EL-4', 'rule/EL-2'],
    },
    {
      name: 'Election timeout',
      aliases: [
        'timeout',
        'random timeout',
        'randomized timeout',
        'randomised timeout',
        'election timer',
        'timing requirement',
      ],
      definition:
        'Each server draws its election timeout at random from a range, so that two seldom ask for votes at once.',
      section: '§5.2, §5.6, diss. §3.9',
      links: [
        'lesson/random-timeouts',
        'scenario/random-timeouts',
        'question/q03',
        'question/q25',
        'rule/EL-2',
        'rule/EL-7',
        'act/electionTimeoutMin',
        'act/electionTimeoutMax',
      ],
    },
    {
      name: 'Heartbeat',
      aliases: ['keep-alive', 'keepalive', 'empty AppendEntries'],
      definition:
        'A heartbeat is an AppendEntries that a leader sends at regular intervals. It keeps its followers from starting an election.',
      section: '§5.2, diss. §3.4',
      links: [
        'lesson/losing-a-leader/heartbeats',
        'lesson/normal-election/next-election',
        'rule/AE-6',
        'act/heartbeat',
        'act/heartbeatInterval',
      ],
    },
    {
      name: 'Term',
      aliases: ['currentTerm', 'epoch', 'logical clock'],
      definition: 'Terms are numbered one after the other. Each begins with an election and has at most one leader.',
      section: '§5.1, diss. §3.3',
      links: ['lesson/one-leader-per-term', 'scenario/normal-election', 'rule/TM-4', 'rule/TM-1'],
    },
    {
      name: 'Higher term',
      aliases: ['newer term', 'later term', 'lower term', 'stale term', 'step down'],
      definition: 'A higher term makes whoever sees it a follower of that term. Requests of a lower term are refused.',
      section: '§5.1, diss. §3.3',
      links: [
        'lesson/deposed-leader/s1-steps-down',
        'lesson/losing-a-leader/whole-again',
        'scenario/leader-isolated',
        'rule/TM-1',
        'rule/TM-2',
      ],
    },
    {
      name: 'Roles',
      aliases: ['follower', 'candidate', 'leader', 'server states'],
      definition: 'A server is a follower, a candidate or a leader. It starts as a follower.',
      section: '§5.1, diss. §3.3',
      links: ['lesson/normal-election', 'scenario/normal-election', 'rule/RO-1', 'rule/RO-3'],
    },
  ],
};
