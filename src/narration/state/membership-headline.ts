/** Headlines for a leader during a membership change (§6, diss. §4). */
import { isVoterIn } from '../../raft/core/configuration.ts';
import type { LeaderActivity } from './leader-activity.ts';
import { isCommittedAt, leaderCommitProgress } from './cluster-status.ts';
import type { StateMessages } from './state-text.ts';
import { replicationText } from './replication-headline.ts';
import { type ClusterView, configurationKnownTo, type ServerView } from './cluster-view.ts';

/** Describes a leader that has a majority. Returns undefined if there is nothing to say about a membership change. */
export const membershipActivityOf = (
  view: ClusterView,
  leader: ServerView,
  strings: StateMessages,
): LeaderActivity | undefined =>
  selfRemovalActivity(view, leader, strings) ??
  jointConsensusActivity(view, leader, strings) ??
  pendingChangeActivity(view, leader, strings);

/** Describes a leader that is removing itself. It remains the leader until the change is committed. */
function selfRemovalActivity(
  view: ClusterView,
  { id, commitIndex }: ServerView,
  strings: StateMessages,
): LeaderActivity | undefined {
  const { configuration, index } = configurationKnownTo(view, id);
  if (isVoterIn(configuration, id) || index <= commitIndex) return undefined;
  return {
    text: strings.removedLeader(id, configuration.learners.includes(id)),
    detail: strings.stepsDownOnCommit(id, index),
  };
}

/** Counts the next entry's replicas in C_old and in C_new, or says that only C_new now decides. */
function jointConsensusActivity(
  view: ClusterView,
  leader: ServerView,
  strings: StateMessages,
): LeaderActivity | undefined {
  const step = view.membership?.step;
  if (step?.isJoint && step.decidingConfiguration === 'new')
    return { text: strings.usesNewConfiguration(leader.id), detail: replicationText(view, leader, strings) };
  const progress = leaderCommitProgress(view, leader);
  if (progress.needs !== 'replicas' || isCommittedAt(view, leader.id, progress.nextToCommit.index)) return undefined;
  const { index, joint } = progress.nextToCommit;
  return joint && { text: strings.needsJointMajority(index, joint), detail: strings.jointReplicas(joint) };
}

/** Says what a requested change is waiting for before it can start. */
function pendingChangeActivity(
  view: ClusterView,
  { id }: ServerView,
  strings: StateMessages,
): LeaderActivity | undefined {
  const change = view.membership?.change;
  if (!change || change.leader !== id) return undefined;
  const { catchUp, waitsFor } = change;
  if (catchUp !== null)
    return {
      text: strings.catchingUp(catchUp.servers),
      detail: strings.catchUpRound(id, catchUp.round, catchUp.targetIndex),
    };
  // Rule MC-4 waits for the previous change to be committed, and rule MC-5 for an entry from the leader's own term.
  if (waitsFor !== 'MC-4' && waitsFor !== 'MC-5') return undefined;
  return {
    text: strings.changeWaits,
    detail:
      waitsFor === 'MC-4'
        ? strings.waitsForConfiguration(configurationKnownTo(view, id).index)
        : strings.waitsForOwnTermEntry(id),
  };
}
