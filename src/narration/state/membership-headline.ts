/** What a leader is about while the members change, for the headline (§6, diss. §4). */
import { isVoterIn, isJoint } from '../../raft/core/configuration.ts';
import type { LeaderActivity } from './leader-activity.ts';
import { holdersAt, progressOfLeader } from './cluster-status.ts';
import type { StateMessages } from './state-text.ts';
import { quorumRows } from '../membership/quorums.ts';
import { type ClusterView, configurationKnownTo, type ServerView } from './cluster-view.ts';

/** Of a leader that a majority follows; undefined where the members stay as they are, or its log tells most. */
export const membershipActivityOf = (
  view: ClusterView,
  leader: ServerView,
  words: StateMessages,
): LeaderActivity | undefined =>
  removal(view, leader, words) ?? bothNeeded(view, leader, words) ?? preparation(view, leader, words);

/** MC-9: it leads until that is committed. */
function removal(view: ClusterView, { id, commitIndex }: ServerView, words: StateMessages): LeaderActivity | undefined {
  const { configuration, index } = configurationKnownTo(view, id);
  if (isVoterIn(configuration, id) || index <= commitIndex) return undefined;
  return {
    text: words.leadsRemoved(id, configuration.learners.includes(id)),
    support: words.untilCommitted(id, index),
  };
}

/** JC-1: which of the two majorities the next entry lacks. */
function bothNeeded(view: ClusterView, leader: ServerView, words: StateMessages): LeaderActivity | undefined {
  const { configuration } = configurationKnownTo(view, leader.id);
  const progress = progressOfLeader(view, leader);
  if (!isJoint(configuration) || progress.needs !== 'copies') return undefined;
  const { index } = progress.next;
  const short = quorumRows(configuration, holdersAt(view, leader.id, index)).filter(
    (row) => row.agreed.length < row.needed,
  );
  const group = short.length === 1 && short[0]!.group !== 'all' ? short[0]!.group : 'both';
  return { text: words.waitsForGroup(index, group), support: words.bothAgree };
}

/** What a change waits for that the leader has been asked for. */
function preparation({ members }: ClusterView, { id }: ServerView, words: StateMessages): LeaderActivity | undefined {
  const change = members?.change;
  if (!change || change.leader !== id) return undefined;
  const { catchUp, waitsFor } = change;
  if (catchUp !== null)
    return { text: words.catchesUp(catchUp.servers), support: words.round(id, catchUp.round, catchUp.upTo) };
  if (waitsFor !== 'MC-4' && waitsFor !== 'MC-5') return undefined;
  return {
    text: words.changeWaits,
    support:
      waitsFor === 'MC-4'
        ? words.waitsForConfiguration(configurationKnownTo({ members, size: 0 }, id).index)
        : words.waitsForOwnTermEntry(id),
  };
}
