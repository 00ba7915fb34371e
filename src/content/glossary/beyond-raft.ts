import type { GlossarySection } from './types.ts';

export const beyondRaft: GlossarySection = {
  title: 'Not to be seen here yet',
  topics: [
    {
      name: 'Paxos',
      also: ['Multi-Paxos', 'Lamport'],
      says: 'Paxos is the best-known other algorithm for consensus. Raft was designed to be easier to understand. Only Raft runs here.',
      section: '§3, diss. §11.1',
      leads: [],
    },
    {
      name: 'Zab',
      also: ['ZooKeeper', 'atomic broadcast'],
      says: 'Zab is the algorithm of ZooKeeper. Like Raft it elects a leader, which then manages the log. Only Raft runs here.',
      section: '§10, diss. §11.1',
      leads: [],
    },
    {
      name: 'Viewstamped Replication',
      also: ['VR', 'viewstamp'],
      says: 'Viewstamped Replication is about as old as Paxos. Like Raft it elects a leader, which then manages the log. Only Raft runs here.',
      section: '§10, diss. §11.1',
      leads: [],
    },
  ],
};
