/**
 * Leader stickiness (§6, diss. §4.2.3): a server ignores candidates while it hears from a leader. The `silence` timer
 * measures the time since the leader's last message.
 */
import { actedReport, type Fired, rejectedReport } from '../core/reports.ts';
import type { Message } from '../core/messages.ts';
import { FOLLOWER, followerOf } from '../core/state.ts';
import { CLEAR_SILENCE_TIMER, SET_SILENCE_TIMER } from '../core/timers.ts';
import { changeRole, emit, report, type Turn } from '../core/turn.ts';
import type { Options, Server } from '../core/types.ts';

const MAY_VOTE_REPORT = actedReport('CQ-3');
const HONORS_LEASE_REPORT = actedReport('LL-2');
const MAY_PRE_VOTE_REPORT = actedReport('PV-2');

/** Records that a follower has heard from its leader. This lasts for the minimum election timeout. */
export function recordLeaderContact(turn: Turn, options: Options): void {
  if (options.preVote !== true && options.stickiness !== true) return;
  const { role } = turn.server.volatile;
  if (role.name !== 'follower') return;
  emit(turn, SET_SILENCE_TIMER);
  if (role.hearsLeader !== true) changeRole(turn, followerOf(true, role.receiving ?? null));
}

/** LL-2: a lease may depend on a leader contact that this server has forgotten, so act as if it just had one. */
export function honorLease(turn: Turn, options: Options): void {
  if (options.leases !== true || options.stickiness !== true) return;
  report(turn, HONORS_LEASE_REPORT);
  recordLeaderContact(turn, options);
}

/** Forgets a follower's leader contact and any partly received snapshot, and stops the `silence` timer. */
export function clearLeaderContact(turn: Turn): void {
  const { role } = turn.server.volatile;
  if (role.name !== 'follower' || role === FOLLOWER) return;
  changeRole(turn, FOLLOWER);
  if (role.hearsLeader === true) emit(turn, CLEAR_SILENCE_TIMER);
}

/** The follower has not heard from the leader for the minimum election timeout, so it may vote again. */
export function handleSilenceTimeout(turn: Turn, options: Options): void {
  const { role } = turn.server.volatile;
  if (role.name !== 'follower' || role.hearsLeader !== true) return;
  report(turn, options.stickiness === true ? MAY_VOTE_REPORT : MAY_PRE_VOTE_REPORT);
  changeRole(turn, followerOf(false, role.receiving ?? null));
}

/** A leader always counts as being in contact with itself. */
export function hasRecentLeaderContact({ volatile: { role } }: Server): boolean {
  return role.name === 'leader' || (role.name === 'follower' && role.hearsLeader === true);
}

/**
 * CQ-3: whether the server ignores a vote request, neither replying nor adopting its term. A request from an earlier
 * term is still rejected normally, so that its sender learns the current term.
 * MC-12: this also neutralizes a removed server that keeps starting elections.
 */
export function ignoresVoteRequest(turn: Turn, message: Message, options: Options): boolean {
  if (message.type !== 'RequestVoteRequest' && message.type !== 'PreVoteRequest') return false;
  const { currentTerm } = turn.server.persistent;
  if (message.term < currentTerm || !hasRecentLeaderContact(turn.server)) return false;
  const isTransfer = message.type === 'RequestVoteRequest' && message.transfer === true;
  if (!options.rules.staysLoyal(isTransfer)) return false;
  report(turn, rejectedReport('CQ-3', { term: message.term, currentTerm, leaderId: turn.server.volatile.leaderId }));
  return true;
}

/** Whether a report says that a server ignored a candidate because it has a leader. */
export const isIgnoredVoteRequest = ({ rule, verdict }: Fired): boolean => rule === 'CQ-3' && verdict === 'refused';
