/**
 * Leader stickiness (§6, diss. §4.2.3): a server ignores candidates while it hears from a leader. The `silence` timer
 * measures the time since the leader's last message.
 */
import { actedReport, type Fired, rejectedReport } from '../core/reports.ts';
import type { Message } from '../core/messages.ts';
import { FOLLOWER, createFollowerRole } from '../core/state.ts';
import { CLEAR_SILENCE_TIMER, SET_SILENCE_TIMER } from '../core/timers.ts';
import { changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import type { Options, Server } from '../core/types.ts';

const MAY_VOTE_REPORT = actedReport('CQ-3');
const HONORS_LEASE_REPORT = actedReport('LL-2');
const MAY_PRE_VOTE_REPORT = actedReport('PV-2');

/** Records that a follower has heard from its leader. This lasts for the minimum election timeout. */
export function recordLeaderContact(context: StepContext, options: Options): void {
  if (options.preVote !== true && options.stickiness !== true) return;
  const { role } = context.server.volatile;
  if (role.name !== 'follower') return;
  emitEffect(context, SET_SILENCE_TIMER);
  // The arguments are `hearsLeader` and the partly received snapshot, if any.
  if (role.hearsLeader !== true) changeRole(context, createFollowerRole(true, role.receiving ?? null));
}

/** LL-2: a lease may depend on a leader contact that this server has forgotten, so act as if it just had one. */
export function honorLease(context: StepContext, options: Options): void {
  if (options.leases !== true || options.stickiness !== true) return;
  addReport(context, HONORS_LEASE_REPORT);
  recordLeaderContact(context, options);
}

/** Forgets a follower's leader contact and any partly received snapshot, and stops the `silence` timer. */
export function clearLeaderContact(context: StepContext): void {
  const { role } = context.server.volatile;
  if (role.name !== 'follower' || role === FOLLOWER) return;
  changeRole(context, FOLLOWER);
  if (role.hearsLeader === true) emitEffect(context, CLEAR_SILENCE_TIMER);
}

/** The follower has not heard from the leader for the minimum election timeout, so it may vote again. */
export function handleSilenceTimeout(context: StepContext, options: Options): void {
  const { role } = context.server.volatile;
  if (role.name !== 'follower' || role.hearsLeader !== true) return;
  addReport(context, options.stickiness === true ? MAY_VOTE_REPORT : MAY_PRE_VOTE_REPORT);
  changeRole(context, createFollowerRole(false, role.receiving ?? null));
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
export function ignoresVoteRequest(context: StepContext, message: Message, options: Options): boolean {
  if (message.type !== 'RequestVoteRequest' && message.type !== 'PreVoteRequest') return false;
  const { currentTerm } = context.server.persistent;
  if (message.term < currentTerm || !hasRecentLeaderContact(context.server)) return false;
  const isTransfer = message.type === 'RequestVoteRequest' && message.transfer === true;
  // `staysLoyal` says whether stickiness applies to the request. It does not apply during a leadership transfer.
  if (!options.rules.staysLoyal(isTransfer)) return false;
  addReport(
    context,
    rejectedReport('CQ-3', { term: message.term, currentTerm, leaderId: context.server.volatile.leaderId }),
  );
  return true;
}

/** Whether a report says that a server ignored a candidate because it has a leader. */
export const isIgnoredVoteRequest = ({ rule, verdict }: Fired): boolean => rule === 'CQ-3' && verdict === 'refused';
