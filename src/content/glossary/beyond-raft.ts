import type { GlossarySection } from './types.ts';

export const beyondRaft: GlossarySection = {
  title: 'Other algorithms',
  entries: [
    {
      name: 'Paxos',
      aliases: ['Multi-Paxos', 'Lamport'],
      definition:
        'Paxos is a consensus algorithm by Leslie Lamport. Raft was designed as an alternative that is easier to understand. Raftarium does not simulate Paxos.',
      section: '§3, diss. §11.1',
      links: [],
    },
    {
      name: 'Zab',
      aliases: ['ZooKeeper', 'atomic broadcast'],
      definition:
        'Zab is the atomic broadcast protocol used by ZooKeeper. Like Raft, it elects a leader that manages the replicated log. Raftarium does not simulate Zab.',
      section: '§10, diss. §11.1',
      links: [],
    },
    {
      name: 'Viewstamped Replication',
      aliases: ['VR', 'viewstamp'],
      definition:
        'Viewstamped Replication is a leader-based replication protocol that was developed at about the same time as Paxos and closely resembles Raft. Raftarium does not simulate Viewstamped Replication.',
      section: '§10, diss. §11.1',
      links: [],
    },
  ],
};
