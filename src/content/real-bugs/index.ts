/** Bugs that Raft implementations have reported and fixed, each as a story. The page loads this module on demand. */
import type { SyllabusTopicId } from '../lessons/types.ts';
import canonicalEarlierTerm from './stories/canonical-earlier-term.raft?raw';
import ccfForgottenVote from './stories/ccf-forgotten-vote.raft?raw';
import copycatEarlyChange from './stories/copycat-early-change.raft?raw';
import copycatUncheckedCommit from './stories/copycat-unchecked-commit.raft?raw';
import etcdLateSnapshot from './stories/etcd-late-snapshot.raft?raw';
import etcdOutdatedReply from './stories/etcd-outdated-reply.raft?raw';
import etcdStaleRead from './stories/etcd-stale-read.raft?raw';
import hashicorpLearnerElection from './stories/hashicorp-learner-election.raft?raw';
import hashicorpTruncatedLog from './stories/hashicorp-truncated-log.raft?raw';
import natsRemovedLeader from './stories/nats-removed-leader.raft?raw';
import pysyncobjCommitIndex from './stories/pysyncobj-commit-index.raft?raw';
import ratisOldConfiguration from './stories/ratis-old-configuration.raft?raw';

export interface RealBug {
  /** The name in links, as in `#etcd-stale-read`. */
  readonly name: string;
  /** The story, for `readScenario`. */
  readonly text: string;
  readonly topicId: SyllabusTopicId;
  /** The lessons that teach the rule which the bug breaks. */
  readonly lessonIds: readonly string[];
  readonly title: string;
  readonly goal: string;
  readonly minutes: number;
  readonly sections: readonly string[];
  readonly servers: number;
  readonly implementation: string;
  readonly reportUrl: string;
  readonly fixUrl: string;
  /** The cause and the fix, in a few sentences. */
  readonly whatWentWrong: string;
  /** How the story differs from the implementation and its report. */
  readonly modelDifferences: string;
}

/** Reads a story's header without the notation's parser, which lists of stories must not download. */
function readBug(name: string, text: string, topicId: SyllabusTopicId, lessonIds: readonly string[]): RealBug {
  const lines = text.split(/\r?\n/);
  const valuesOf = (key: string): readonly string[] =>
    lines.flatMap((line) => (line.startsWith(`${key}: `) ? line.slice(key.length + 2) : []));
  const valueOf = (key: string): string => valuesOf(key)[0]!;
  return {
    name,
    text,
    topicId,
    lessonIds,
    title: valueOf('title'),
    goal: valueOf('goal'),
    minutes: Number(valueOf('minutes')),
    sections: valuesOf('section'),
    servers: Number(valueOf('servers')),
    implementation: valueOf('# Implementation'),
    reportUrl: valueOf('# Report'),
    fixUrl: valueOf('# Fix'),
    whatWentWrong: valueOf('# What went wrong'),
    modelDifferences: valueOf('# How the model differs'),
  };
}

/** In teaching order. */
export const REAL_BUGS: readonly RealBug[] = [
  readBug('ccf-forgotten-vote', ccfForgottenVote, 'elections', [
    'one-leader-per-term',
    'normal-election',
    'split-vote',
    'lost-promises',
    'back-with-term-17',
  ]),
  readBug('hashicorp-truncated-log', hashicorpTruncatedLog, 'replication', ['catching-up', 'figure-7', 'log-repair']),
  readBug('etcd-outdated-reply', etcdOutdatedReply, 'replication', ['log-replication']),
  readBug('copycat-unchecked-commit', copycatUncheckedCommit, 'replication', ['commit-index']),
  readBug('pysyncobj-commit-index', pysyncobjCommitIndex, 'replication', ['commit-index']),
  readBug('canonical-earlier-term', canonicalEarlierTerm, 'safety', [
    'figure-8-rule',
    'figure-8',
    'three-servers-suffice',
    'safety-argument',
  ]),
  readBug('copycat-early-change', copycatEarlyChange, 'membership', ['bug-of-2015']),
  readBug('hashicorp-learner-election', hashicorpLearnerElection, 'membership', ['a-new-server']),
  readBug('nats-removed-leader', natsRemovedLeader, 'membership', ['removing-the-leader']),
  readBug('ratis-old-configuration', ratisOldConfiguration, 'snapshots', ['what-may-go', 'entry-3-is-gone']),
  readBug('etcd-late-snapshot', etcdLateSnapshot, 'snapshots', ['snapshot-meets-log']),
  readBug('etcd-stale-read', etcdStaleRead, 'clients', ['ask-a-majority', 'new-leader-waits']),
];

export const findRealBug = (name: string): RealBug | undefined => REAL_BUGS.find((bug) => bug.name === name);

export const realBugsOfLesson = (lessonId: string): readonly RealBug[] =>
  REAL_BUGS.filter(({ lessonIds }) => lessonIds.includes(lessonId));
