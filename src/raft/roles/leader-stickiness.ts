/** Who hears a leader needs no other (§6, diss. §4.2.3). The silence after a leader's last word is a timer of its own. */
import { actedReport, type Fired, rejectedReport } from '../core/reports.ts';
import type { Message } from '../core/messages.ts';
import { FOLLOWER, followerOf } from '../core/state.ts';
import { CLEAR_SILENCE_TIMER, SET_SILENCE_TIMER } from '../core/timers.ts';
import { changeRole, emit, report, type Turn } from '../core/turn.ts';
import type { Options, Server } from '../core/types.ts';

const FREE_TO_VOTE = actedReport('CQ-3');
const HONORS_LEASE = actedReport('LL-2');
const FREE_TO_PRE_VOTE = actedReport('PV-2');

/** A follower has heard from the leader of its term: for a minimum election timeout it will remember that. */
export function recordLeaderContact(turn: Turn, options: Options): void {
  if (options.preVote !== true && options.stickiness !== true) return;
  const { role } = turn.server.volatile;
  if (role.name !== 'follower') return;
  emit(turn, SET_SILENCE_TIMER);
  if (role.hearsLeader !== true) changeRole(turn, followerOf(true, role.receiving ?? null));
}

/** LL-2: a lease may rest on what this server has heard and no longer knows. So it acts as if it had just heard a leader. */
export function honorLease(turn: Turn, options: Options): void {
  if (options.leases !== true || options.stickiness !== true) return;
  report(turn, HONORS_LEASE);
  recordLeaderContact(turn, options);
}

/** What a follower has heard, and was sent in parts, counts no more; nor does the silence after it. */
export function clearLeaderContact(turn: Turn): void {
  const { role } = turn.server.volatile;
  if (role.name !== 'follower' || role === FOLLOWER) return;
  changeRole(turn, FOLLOWER);
  if (role.hearsLeader === true) emit(turn, CLEAR_SILENCE_TIMER);
}

/** The minimum election timeout is over: from now on this server may vote for another leader. */
export function handleSilenceTimeout(turn: Turn, options: Options): void {
  const { role } = turn.server.volatile;
  if (role.name !== 'follower' || role.hearsLeader !== true) return;
  report(turn, options.stickiness === true ? FREE_TO_VOTE : FREE_TO_PRE_VOTE);
  changeRole(turn, followerOf(false, role.receiving ?? null));
}

/** A leader counts as hearing itself. */
export function hasRecentLeaderContact({ volatile: { role } }: Server): boolean {
  return role.name === 'leader' || (role.name === 'follower' && role.hearsLeader === true);
}

/**
 * CQ-3: a request for votes that finds a loyal server gets no answer, and its term is not adopted. What comes from an
 * earlier term is refused as ever, so that its sender learns the newer one. MC-12: a server that was removed and has not heard
 * of it asks again and again, and is ignored by all who hear the leader.
 */
export function ignoresVoteRequest(turn: Turn, message: Message, options: Options): boolean {
  if (message.type !== 'RequestVoteRequest' && message.type !== 'PreVoteRequest') return false;
  const { currentTerm } = turn.server.persistent;
  if (message.term < currentTerm || !hasRecentLeaderContact(turn.server)) return false;
  const forced = message.type === 'RequestVoteRequest' && message.transfer === true;
  if (!options.rules.staysLoyal(forced)) return false;
  report(turn, rejectedReport('CQ-3', { term: message.term, currentTerm, leaderId: turn.server.volatile.leaderId }));
  return true;
}

/** Whether a report says that a server ignored a candidate because it has a leader. */
export const isIgnoredVoteRequest = ({ rule, verdict }: Fired): boolean => rule === 'CQ-3' && verdict === 'refused';
