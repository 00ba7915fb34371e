/** Terms (§5.1): a logical clock that every message carries, refusals too (TM-2), and every server follows. */
import { respondUnknown } from '../core/client-responses.ts';
import { changeTerm } from '../core/durability.ts';
import { restartElectionTimer } from './election-timer.ts';
import { actedReport, rejectedReport } from '../core/reports.ts';
import { clearLeaderContact, honorLease } from './leader-stickiness.ts';
import type { Message } from '../core/messages.ts';
import { extrasIn, FOLLOWER } from '../core/state.ts';
import { CLEAR_HEARTBEAT_TIMER, CLEAR_SILENCE_TIMER } from '../core/timers.ts';
import { changeLeaderId, changeRole, emit, report, type Turn } from '../core/turn.ts';
import { NOBODY, type Options, type Term } from '../core/types.ts';

const ADOPTED = actedReport('TM-1');
const VOTE_CLEARED = actedReport('PS-2');
const LEADER_FORGOTTEN = actedReport('EL-8');

/** TM-1: a message with a higher term, request or response, makes any server a follower of that term. */
export function updateTerm(turn: Turn, message: Message, options: Options): void {
  const { persistent, volatile } = turn.server;
  if (!options.rules.adoptsTerm(message, persistent.currentTerm, volatile.role.name) || carriesProposedTerm(message))
    return;
  report(turn, ADOPTED);
  followTerm(turn, message.term, options);
  // A late answer can bring a new term to a loyal voter, and its leader would not know that the lease has lost a voter.
  const wasLoyal = volatile.role.name === 'follower' && volatile.role.hearsLeader === true;
  if (wasLoyal && !('leaderId' in message)) honorLease(turn, options);
}

/** PV-3: a pre-vote request and a granted pre-vote carry a term that no server has started. */
export const carriesProposedTerm = (message: Message): boolean =>
  message.type === 'PreVoteRequest' || (message.type === 'PreVoteResponse' && message.voteGranted);

/**
 * Becomes a follower of `term`, be it new or the current one (RO-2). Called on every AppendEntries too, where it
 * mostly finds nothing to do.
 */
export function followTerm(turn: Turn, term: Term, options: Options): void {
  const { currentTerm, votedFor } = turn.server.persistent;
  const cleared = options.rules.clearsVote(term, currentTerm) && votedFor !== NOBODY;
  if (cleared) report(turn, VOTE_CLEARED);
  if (term > currentTerm || cleared) changeTerm(turn, Math.max(term, currentTerm), cleared ? NOBODY : votedFor);
  if (term > currentTerm) forgetLeader(turn, options);
  becomeFollower(turn, options);
}

/** CQ-1, MC-9: a leader gives up its term, which goes on without one. */
export function stepDown(turn: Turn, options: Options): void {
  changeLeaderId(turn, NOBODY);
  becomeFollower(turn, options);
}

/** EL-8: a leader known from an earlier term must not be named to clients in this one. */
export function forgetLeader(turn: Turn, options: Options): void {
  const { leaderId } = turn.server.volatile;
  clearLeaderContact(turn);
  const known = options.rules.leaderOfNewTerm(leaderId);
  if (known === leaderId) return;
  report(turn, LEADER_FORGOTTEN);
  changeLeaderId(turn, known);
}

/**
 * A candidate's election timer keeps running: stepping down is no sign of life from a leader (RV-5, AE-1). A leader
 * had none and needs one; its clients are told that the end of their commands is unknown.
 */
function becomeFollower(turn: Turn, options: Options): void {
  const { role } = turn.server.volatile;
  if (role.name === 'follower') return;
  changeRole(turn, FOLLOWER);
  if (role.name !== 'leader') return;
  emit(turn, CLEAR_HEARTBEAT_TIMER);
  if (extrasIn(role).catchUp !== null) emit(turn, CLEAR_SILENCE_TIMER);
  restartElectionTimer(turn, options);
  respondUnknown(turn, role.pending);
}

/** TM-3: an answer to a question of an earlier term or role says nothing about this one. */
export function dropStaleResponse(turn: Turn, term: Term): void {
  report(turn, rejectedReport('TM-3', { term, currentTerm: turn.server.persistent.currentTerm }));
}
