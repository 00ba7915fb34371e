/** Terms (§5.1): the logical clock that every message carries, including rejections (TM-2). */
import { respondUnknown } from '../core/client-responses.ts';
import { changeTermAndVote } from '../core/durability.ts';
import { restartElectionTimer } from './election-timer.ts';
import { actedReport, rejectedReport } from '../core/reports.ts';
import { clearLeaderContact, honorLease } from './leader-stickiness.ts';
import type { Message } from '../core/messages.ts';
import { leaderExtrasOf, FOLLOWER } from '../core/state.ts';
import { CLEAR_HEARTBEAT_TIMER, CLEAR_SILENCE_TIMER } from '../core/timers.ts';
import { changeLeaderId, changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import { NOBODY, type Options, type Term } from '../core/types.ts';

const TERM_ADOPTED = actedReport('TM-1');
const VOTE_CLEARED = actedReport('PS-2');
const LEADER_FORGOTTEN = actedReport('EL-8');

/** TM-1: a request or reply with a higher term makes any server a follower in that term. */
export function updateTerm(context: StepContext, message: Message, options: Options): void {
  const { persistent, volatile } = context.server;
  if (!options.rules.adoptsTerm(message, persistent.currentTerm, volatile.role.name) || carriesProposedTerm(message))
    return;
  addReport(context, TERM_ADOPTED);
  becomeFollowerInTerm(context, message.term, options);
  // A late reply can raise a follower's term without its leader knowing. The leader's lease may still depend on this
  // follower, so keep leader stickiness in effect.
  const hadLeaderContact = volatile.role.name === 'follower' && volatile.role.hearsLeader === true;
  if (hadLeaderContact && !('leaderId' in message)) honorLease(context, options);
}

/** PV-3: a pre-vote request and a granted pre-vote carry a term that no server has started. */
export const carriesProposedTerm = (message: Message): boolean =>
  message.type === 'PreVoteRequest' || (message.type === 'PreVoteResponse' && message.voteGranted);

/**
 * Becomes a follower in `term`, which is either new or the current term (RO-2). Every accepted AppendEntries calls
 * this, and usually nothing changes.
 */
export function becomeFollowerInTerm(context: StepContext, term: Term, options: Options): void {
  const { currentTerm, votedFor } = context.server.persistent;
  const clearsVote = options.rules.clearsVote(term, currentTerm) && votedFor !== NOBODY;
  if (clearsVote) addReport(context, VOTE_CLEARED);
  if (term > currentTerm || clearsVote)
    changeTermAndVote(context, Math.max(term, currentTerm), clearsVote ? NOBODY : votedFor);
  if (term > currentTerm) forgetLeader(context, options);
  becomeFollower(context, options);
}

/** CQ-1, MC-9: the leader becomes a follower without changing its term. */
export function stepDown(context: StepContext, options: Options): void {
  changeLeaderId(context, NOBODY);
  becomeFollower(context, options);
}

/** EL-8: forgets the leader of the previous term, so that clients are not redirected to it. */
export function forgetLeader(context: StepContext, options: Options): void {
  const { leaderId } = context.server.volatile;
  clearLeaderContact(context);
  const newLeaderId = options.rules.leaderOfNewTerm(leaderId);
  if (newLeaderId === leaderId) return;
  addReport(context, LEADER_FORGOTTEN);
  changeLeaderId(context, newLeaderId);
}

/**
 * A candidate's election timer keeps running, because stepping down doesn't mean that a leader is alive (RV-5, AE-1). A
 * leader starts its election timer and tells its waiting clients that their outcome is unknown.
 */
function becomeFollower(context: StepContext, options: Options): void {
  const { role } = context.server.volatile;
  if (role.name === 'follower') return;
  changeRole(context, FOLLOWER);
  if (role.name !== 'leader') return;
  emitEffect(context, CLEAR_HEARTBEAT_TIMER);
  // A leader uses the `silence` timer to time the catch-up rounds of new servers (MC-7).
  if (leaderExtrasOf(role).catchUp !== null) emitEffect(context, CLEAR_SILENCE_TIMER);
  restartElectionTimer(context, options);
  respondUnknown(context, role.pending);
}

/** TM-3: ignores a reply to a request that the server sent in an earlier term or role. */
export function dropStaleResponse(context: StepContext, term: Term): void {
  addReport(context, rejectedReport('TM-3', { term, currentTerm: context.server.persistent.currentTerm }));
}
