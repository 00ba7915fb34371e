import type { GlossaryEntry } from '../types.ts';

export const questions: readonly GlossaryEntry[] = [
  {
    name: 'How does Raft work?',
    aliases: ['overview', 'explained simply', 'basic idea', 'who invented Raft'],
    definition:
      'In Raft, by Diego Ongaro and John Ousterhout, a majority of the servers elects a leader. The leader appends client commands to its log and replicates them, and every server applies the committed ones in order. If the leader fails, a server with all committed entries replaces it.',
    section: '§5',
    links: ['lesson/core-summary/elections'],
  },
  {
    name: 'Where does Raft’s name come from?',
    aliases: ['acronym', 'what Raft stands for'],
    definition:
      'Raft is not strictly an acronym, although its authors had “reliable”, “replicated”, “redundant” and “fault-tolerant” in mind. They also called it that because a raft is made of logs, and is a way to leave the island of Paxos.',
    section: 'Ongaro, raft-dev, 2015',
    links: [],
  },
  {
    name: 'Why is Paxos considered hard to understand?',
    aliases: ['motivation for Raft', 'user study', 'single-decree Paxos'],
    definition:
      'Basic Paxos agrees on a single value, and leaves open how to build a replicated log from it. Raft specifies a whole system, divided into leader election, log replication and safety. In the paper’s study, 33 of 43 students scored higher on Raft than on Paxos.',
    section: '§3, §4, §9.1',
    links: ['lesson/multi-paxos/similarities'],
  },
  {
    name: 'What is Raft used for?',
    aliases: ['real-world systems', 'production', 'use cases', 'databases', 'what problem Raft solves', 'Kubernetes'],
    definition:
      'Raft keeps the replicas of a service consistent while a minority of them fail. Coordination services such as etcd and Consul use it for configuration, locks and leader election, and databases such as CockroachDB and TiKV use it to replicate data.',
    section: '§2, diss. §2.2, etcd',
    links: ['lesson/several-copies/one-is-lost'],
  },
  {
    name: 'How does Raft differ from Paxos?',
    aliases: ['advantages', 'easier to understand', 'better', 'Paxos performance', 'other algorithms like Raft'],
    definition:
      'Raft and Multi-Paxos have the same fault tolerance and similar performance: a stable leader needs one round trip to a majority. Raft elects only a server that already has all committed entries, and allows no gaps in a log. In Multi-Paxos, any server can lead, and must first recover what it lacks.',
    section: '§3, §9.3, §10',
    links: ['lesson/multi-paxos/similarities'],
  },
  {
    name: 'What are Raft’s limitations?',
    aliases: [
      'disadvantages',
      'trade-offs for simplicity and understandability',
      'when not to use Raft',
      'improvements',
    ],
    definition:
      'One leader and a log without gaps keep Raft simple, but limit its performance: the leader handles every write, and one delayed entry holds up all later ones. The service pauses during elections, stops without a majority, and does not tolerate Byzantine faults.',
    section: '§4, diss. §11.7',
    links: ['lesson/multi-paxos/gaps'],
  },
  {
    name: 'How fast is Raft?',
    aliases: [
      'performance',
      'write latency',
      'throughput',
      'overhead',
      'how many messages a commit takes',
      'optimizations',
    ],
    definition:
      'A write takes one round trip from the leader to a majority, plus a disk write, with one request and one reply per follower. Batching, pipelining and writing to the leader’s disk in parallel improve performance.',
    section: '§9.3, diss. §10.2',
    links: ['lesson/slow-follower/what-it-waits-for'],
  },
  {
    name: 'Does Raft scale to many servers?',
    aliases: [
      'leader bottleneck',
      'sharding',
      'Multi-Raft groups',
      'large cluster',
      'hundreds or thousands',
      'maximum size',
    ],
    definition:
      'More servers tolerate more failures, but don’t speed up writes, because the leader sends every entry to each of them. Most clusters have three or five. Large systems shard their data across many Raft groups, each with its own leader.',
    section: 'diss. §2.2, diss. §11.7.1',
    links: ['lesson/sizes/summary'],
  },
  {
    name: 'How does Raft differ from blockchain consensus?',
    aliases: ['Bitcoin', 'proof of work', 'PBFT'],
    definition:
      'Raft assumes a known set of servers that may crash but always follow the protocol. Public blockchains must tolerate unknown and malicious participants, which takes a more expensive protocol.',
    section: '§2',
    links: [],
  },
  {
    name: 'How does Raft differ from primary-backup or quorum replication?',
    aliases: ['gossip', 'Dynamo', 'Cassandra', 'bully algorithm'],
    definition:
      'Primary-backup replication needs an outside authority to choose a new primary safely. Quorum writes and gossip spread data, but do not by themselves agree on one order of commands. Raft provides both the failover and the order.',
    section: '§2, diss. §11.7.2',
    links: ['lesson/an-ordered-log/one-order'],
  },
  {
    name: 'Can a quorum be something other than a majority?',
    aliases: ['flexible quorums', 'witness', 'arbiter', 'tiebreaker'],
    definition:
      'Basic Raft always uses majorities, because any two of them overlap. A variant must make every election quorum overlap every other election quorum and every commit quorum. A witness, which basic Raft does not have, is a voter without a state machine.',
    section: '§5.4, diss. §11.7.2',
    links: ['lesson/a-majority/why-a-majority'],
  },
  {
    name: 'How does Raft differ from Zab and Viewstamped Replication?',
    aliases: ['Raft versus ZooKeeper'],
    definition:
      'All three elect a leader that replicates an ordered log on a majority. In the published versions of Zab and Viewstamped Replication, a new leader can fetch entries from other servers. Raft instead elects a server that already has all committed entries, and needs fewer message types.',
    section: '§10, diss. §11.2.2',
    links: [],
  },
];
