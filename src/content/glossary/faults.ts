import type { GlossarySection } from './types.ts';

export const faults: GlossarySection = {
  title: 'Faults',
  entries: [
    {
      name: 'Partition',
      aliases: ['network partition', 'network split', 'netsplit', 'isolated', 'isolation', 'minority'],
      definition:
        'While the network is cut, only a side with a majority of all servers can win a new election and commit new writes.',
      section: '§2, diss. §2.1',
      links: [
        'lesson/minority-partition',
        'lesson/leader-isolated',
        'scenario/minority-partition',
        'scenario/leader-isolated',
        'question/q13',
        'act/partition',
        'act/healAll',
      ],
    },
    {
      name: 'Old leader',
      aliases: ['stale leader', 'deposed leader', 'two leaders', 'split brain', 'former leader'],
      definition:
        'Two leaders can live at once, in different terms. What the old one takes after the new one’s election it cannot commit in its term.',
      section: '§5.1, diss. §6.2',
      links: [
        'lesson/losing-a-leader',
        'lesson/deposed-leader',
        'scenario/minority-partition',
        'scenario/deposed-leader-commits',
        'question/q13',
        'question/q12',
        'rule/TM-2',
        'rule/AE-1',
      ],
    },
    {
      name: 'Number of servers',
      aliases: ['odd number', 'even number', 'cluster size', 'how many servers', 'fault tolerance'],
      definition:
        'Most clusters have an odd number of servers, because one more would not survive more failures: four survive one, as three do.',
      section: '§5.1, diss. §3.3',
      links: ['lesson/sizes', 'lesson/a-majority', 'scenario/four-servers', 'scenario/three-servers', 'question/q22'],
    },
    {
      name: 'Crash',
      aliases: ['fail-stop', 'failstop', 'crash failure', 'crash fault', 'crash recovery', 'restart'],
      definition: 'Raft assumes that a server fails by stopping. It may come back later with what its disk holds.',
      section: '§2, diss. §2.1',
      links: [
        'lesson/heals-itself',
        'lesson/leader-crashes',
        'scenario/leader-crash-entry-survives',
        'scenario/whole-cluster-restart',
        'question/q09',
        'rule/PS-4',
        'act/crash',
        'act/restart',
      ],
    },
    {
      name: 'Lost messages',
      aliases: ['message loss', 'packet loss', 'lossy', 'reordering', 'out of order', 'delay', 'unreliable network'],
      definition:
        'Messages may come late, twice, in another order or not at all. That can cost time, but no committed entry.',
      section: '§2, diss. §2.1',
      links: ['lesson/heals-itself/lost-messages', 'question/q25', 'rule/LR-3', 'act/drop', 'act/delay', 'act/loss'],
    },
    {
      name: 'Byzantine fault',
      aliases: ['Byzantine', 'Byzantine failure', 'Byzantine generals', 'malicious', 'lying'],
      definition:
        'A Byzantine server may lie or do anything else. Raft is not made for that, and it cannot be seen here.',
      section: '§2, diss. §11.1',
      links: [],
    },
    {
      name: 'CAP',
      aliases: ['CAP theorem', 'consistency or availability'],
      definition:
        'While the network is cut, Raft chooses consistency: a side without a majority commits no new writes.',
      section: '§2, diss. §2.1',
      links: [
        'lesson/minority-partition',
        'lesson/sizes/halves',
        'scenario/four-servers',
        'scenario/minority-partition',
        'question/q13',
        'act/partition',
      ],
    },
  ],
};
