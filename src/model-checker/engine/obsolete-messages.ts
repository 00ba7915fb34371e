/**
 * Detects messages in flight that can never change a server again, directly or through their reply. Dropping them
 * immediately avoids most network states without losing any server state. The reasoning depends on the rules for terms
 * and votes, so no messages are dropped if one of those rules is disabled.
 */
import { type Options, type Index, NOBODY, type Server, type ServerId } from '../../raft/index.ts';
import { NO_EXTRAS } from '../../raft/core/state.ts';
import { lastConfigurationEntry } from '../../raft/core/log.ts';
import { activeRules, NO_OVERRIDES } from '../../raft/core/rules.ts';
import { Vote } from '../../raft/core/types.ts';
import { CANDIDATE_RULES } from '../../raft/elections/candidate.ts';
import { REQUEST_VOTE_RULES } from '../../raft/elections/voter.ts';
import { RECOVERY_RULES } from '../../raft/persistence/recovery.ts';
import { APPEND_ENTRIES_RULES } from '../../raft/replication/follower.ts';
import { REPLICATION_RULES } from '../../raft/replication/leader.ts';
import { TERM_RULES } from '../../raft/roles/terms.ts';
import type { ModelMessage } from './choice.ts';
import type { RaftModel } from './types.ts';

export type ObsoleteMessageTest = (modelMessage: ModelMessage, sender: Server, receiver: Server) => boolean;

/** The rules for recovering after a crash, adopting terms, granting votes and rejecting stale messages. */
const requiredRulesIn = (options: Pick<Options, 'ruleOverrides'>): readonly unknown[] => [
  activeRules(RECOVERY_RULES, options).recoveredState,
  activeRules(TERM_RULES, options).adoptsTerm,
  activeRules(REQUEST_VOTE_RULES, options).mayVoteFor,
  activeRules(CANDIDATE_RULES, options).isStaleResponse,
  activeRules(APPEND_ENTRIES_RULES, options).isStaleRequest,
  activeRules(REPLICATION_RULES, options).isStaleResponse,
];
const REQUIRED_RULES = requiredRulesIn({ ruleOverrides: NO_OVERRIDES });

/** Returns null if all messages must be kept. */
export function obsoleteMessageTest(model: RaftModel<unknown>): ObsoleteMessageTest | null {
  const { options, bounds, nodes, observesDeliveries: queryObservesDeliveries } = model;
  if (
    !bounds.messagesInFlight ||
    queryObservesDeliveries ||
    requiredRulesIn(options).some((rule) => !REQUIRED_RULES.includes(rule))
  )
    return null;
  const terms = [
    ...nodes.map(({ server }) => server.persistent.currentTerm),
    ...(model.preexistingMessages ?? []).map(({ message }) => message.term),
  ];
  // `bounds.term` is the highest term in which the search lets a server start an election.
  const highestTerm = Math.max(bounds.term, ...terms);
  const isBasicRaft = isFigure2(model);

  /** Whether an AppendEntries reply with this matchIndex would have no effect on the server in its current term. */
  function isReplyRedundant({ volatile: { role } }: Server, follower: ServerId, matchIndex: Index): boolean {
    if (role.name !== 'leader') return role.name !== 'candidate';
    // Once nextIndex is matchIndex + 1, only a higher matchIndex changes either of them.
    const knownMatchIndex = role.matchIndex[follower]!;
    return isBasicRaft && role.nextIndex[follower] === knownMatchIndex + 1 && matchIndex <= knownMatchIndex;
  }

  return ({ from, to, message }, sender, receiver) => {
    const { currentTerm, votedFor } = receiver.persistent;
    if (message.term > currentTerm) return false;
    const hasStaleTerm = message.term < currentTerm;
    // Even a rejection can inform the sender of a later term.
    const senderMayLearnTerm = sender.persistent.currentTerm < highestTerm;
    switch (message.type) {
      case 'RequestVoteResponse':
        return hasStaleTerm || !message.voteGranted || !awaitsVote(receiver, from);
      case 'AppendEntriesResponse':
        return hasStaleTerm || isReplyRedundant(receiver, from, message.matchIndex);
      case 'RequestVoteRequest':
        return (
          !senderMayLearnTerm && (hasStaleTerm || (votedFor === from ? !awaitsVote(sender, to) : votedFor !== NOBODY))
        );
      case 'AppendEntriesRequest':
        // A stale request is rejected, so its reply confirms no entries (matchIndex 0).
        return !senderMayLearnTerm && hasStaleTerm && isReplyRedundant(sender, to, 0);
      default:
        return false;
    }
  };
}

const awaitsVote = ({ volatile: { role } }: Server, voter: ServerId): boolean =>
  role.name === 'candidate' && role.votes[voter] !== Vote.granted;

/**
 * Whether the model uses only the protocol of Figure 2. With extensions, a reply affects more than nextIndex and
 * matchIndex.
 */
function isFigure2({ options, bounds, nodes }: RaftModel<unknown>): boolean {
  // `bounds.changes` is the number of membership changes that the search may make.
  if (options.checkQuorum || bounds.snapshots || bounds.changes || bounds.transfers || bounds.reads) return false;
  return nodes.every(({ server: { persistent, volatile } }) => {
    const hasExtensionState = volatile.role.name === 'leader' && volatile.role.extras !== NO_EXTRAS;
    return !hasExtensionState && persistent.log.base.index === 0 && lastConfigurationEntry(persistent.log) === null;
  });
}
