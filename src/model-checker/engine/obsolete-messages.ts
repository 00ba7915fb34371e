/**
 * Messages in flight that can never change a server again, by themselves or by their answer. To lose them at once leaves
 * out no state of the servers, and spares most states of the network. The reasons rest on the rules for terms and votes, so
 * nothing is spent where one of those is off.
 */
import { type Index, NOBODY, rules, type Server, type ServerId } from '../../raft/index.ts';
import { NO_EXTRAS } from '../../raft/core/state.ts';
import type { ModelMessage } from './choice.ts';
import type { RaftModel } from './types.ts';

export type ObsoleteMessageTest = (flight: ModelMessage, sender: Server, receiver: Server) => boolean;

const RELIED_ON = ['recovered', 'adoptsTerm', 'staleVote', 'staleReply', 'mayVote', 'refusesOldLeader'] as const;

/** Null where all messages are kept. */
export function obsoleteMessageTest(model: RaftModel<unknown>): ObsoleteMessageTest | null {
  const { options, bounds, nodes, seesMessages } = model;
  if (!bounds.flights || seesMessages || RELIED_ON.some((rule) => options.rules[rule] !== rules[rule])) return null;
  const terms = [
    ...nodes.map(({ server }) => server.persistent.currentTerm),
    ...(model.earlier ?? []).map(({ message }) => message.term),
  ];
  const lastTerm = Math.max(bounds.term, ...terms);
  const isPlain = isFigure2(model);

  /** Whether an answer to AppendEntries can tell this server nothing in its present term. */
  function knows({ volatile: { role } }: Server, follower: ServerId, matchIndex: Index): boolean {
    if (role.name !== 'leader') return role.name !== 'candidate';
    // LR-4, LR-5: once nextIndex follows matchIndex, only a higher matchIndex moves either.
    const match = role.matchIndex[follower]!;
    return isPlain && role.nextIndex[follower] === match + 1 && matchIndex <= match;
  }

  return ({ from, to, message }, sender, receiver) => {
    const { currentTerm, votedFor } = receiver.persistent;
    if (message.term > currentTerm) return false;
    const isOld = message.term < currentTerm;
    // Even a refusal may tell the sender of a later term (TM-1).
    const mayLearn = sender.persistent.currentTerm < lastTerm;
    switch (message.type) {
      case 'RequestVoteResponse':
        return isOld || !message.voteGranted || !awaitsVote(receiver, from);
      case 'AppendEntriesResponse':
        return isOld || knows(receiver, from, message.matchIndex);
      case 'RequestVoteRequest':
        return !mayLearn && (isOld || (votedFor === from ? !awaitsVote(sender, to) : votedFor !== NOBODY));
      case 'AppendEntriesRequest':
        return !mayLearn && isOld && knows(sender, to, 0);
      default:
        return false;
    }
  };
}

const awaitsVote = ({ volatile: { role } }: Server, voter: ServerId): boolean =>
  role.name === 'candidate' && role.votes[voter] !== 1;

/** Beyond Figure 2 a leader makes more of an answer than its matchIndex. */
function isFigure2({ options, bounds, nodes }: RaftModel<unknown>): boolean {
  if (options.checkQuorum || bounds.snapshots || bounds.changes || bounds.transfers || bounds.reads) return false;
  return nodes.every(({ server: { persistent, volatile } }) => {
    const isBusy = volatile.role.name === 'leader' && volatile.role.extras !== NO_EXTRAS;
    return !isBusy && persistent.log.base.index === 0 && !persistent.log.change;
  });
}
