import type { GlossarySection } from './types.ts';

export const beyondRaft: GlossarySection = {
  title: 'Not to be seen here yet',
  entries: [
    {
      name: 'Paxos',
      aliases: ['Multi-Paxos', 'Lamport'],
      definition:
        'Paxos is the best-known other algorithm for consensus. Raft was designed to be easier to understand. Only Raft runs here.',
      section: '§3, diss. §11.1',
      links: [],
    },
    {
      name: 'Zab',
      aliases: ['ZooKeeper', 'atomic broadcast'],
      definition:
        'Zab is the algorithm of ZooKeeper. Like Raft it elects a leader, which then manages the log. Only Raft runs here.',
      section: '§10, diss. §11.1',
      links: [],
    },
    {
      name: 'Viewstamped Replication',
      aliases: ['VR', 'viewstamp'],
      definition:
        'Viewstamped Replication is about as old as Paxos. Like Raft it elects a leader, which then manages the log. Only Raft runs here.',
      section: '§10, diss. §11.1',
      links: [],
    },
  ],
};
