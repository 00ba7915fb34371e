/**
 * Leader stickiness (§6, diss. §4.2.3): a server ignores candidates for the minimum election timeout after each message
 * from its leader.
 */
import type { Message } from '../core/messages.ts';
import { reporterOf, reportRejected, type RuleReport } from '../core/reports.ts';
import { activeRules } from '../core/rules.ts';
import { createFollowerRole, FOLLOWER, isFollowerInContact, partialSnapshotOf } from '../core/state.ts';
import { changeRole, emitEffect, type StepContext } from '../core/step-context.ts';
import { CLEAR_MIN_ELECTION_TIMER, SET_MIN_ELECTION_TIMER } from '../core/timers.ts';
import type { Server } from '../core/types.ts';

export const STICKINESS_RULES = {
  /** A server may ignore any vote request, except one that a leadership transfer caused. */
  mayIgnoreRequest: (isTransfer: boolean): boolean => !isTransfer,
};

// Each of these records that a rule took effect, so that the UI can explain the event.
const reportMayVote = reporterOf('CQ-3'); // Leader stickiness
const reportMayPreVote = reporterOf('PV-2'); // Pre-vote conditions
const reportHonorsLease = reporterOf('LL-2'); // Lease assumptions

/** Records that a follower has heard from its leader. This lasts for the minimum election timeout. */
export function recordLeaderContact(context: StepContext): void {
  const { preVote, stickiness } = context.options;
  if (preVote !== true && stickiness !== true) return;
  const { role } = context.server.volatile;
  if (role.name !== 'follower') return;
  emitEffect(context, SET_MIN_ELECTION_TIMER);
  if (!isFollowerInContact(role))
    changeRole(context, createFollowerRole(/* hasRecentLeaderContact */ true, partialSnapshotOf(role)));
}

/**
 * Acts as if the server had just heard from a leader. After a restart or a term change, a leader's lease may still
 * depend on this server not voting.
 */
export function delayVotingForLease(context: StepContext): void {
  const { leases, stickiness } = context.options;
  if (leases !== true || stickiness !== true) return;
  reportHonorsLease(context);
  recordLeaderContact(context);
}

/** Forgets a follower's leader contact and any partly received snapshot. */
export function clearLeaderContact(context: StepContext): void {
  const { role } = context.server.volatile;
  if (role.name !== 'follower' || role === FOLLOWER) return;
  changeRole(context, FOLLOWER);
  if (isFollowerInContact(role)) emitEffect(context, CLEAR_MIN_ELECTION_TIMER);
}

/** The follower has not heard from the leader for the minimum election timeout, so it may vote again. */
export function handleLeaderContactTimeout(context: StepContext): void {
  const { role } = context.server.volatile;
  if (!isFollowerInContact(role)) return;
  if (context.options.stickiness === true) reportMayVote(context);
  else reportMayPreVote(context);
  changeRole(context, createFollowerRole(/* hasRecentLeaderContact */ false, partialSnapshotOf(role)));
}

/** A leader always counts as being in contact with itself. */
export function hasRecentLeaderContact({ volatile: { role } }: Server): boolean {
  return role.name === 'leader' || isFollowerInContact(role);
}

/**
 * Whether the server ignores a vote request, neither replying nor adopting its term. A request from an earlier
 * term is still rejected normally, so that its sender learns the current term.
 * Ignoring requests also keeps a removed server from disrupting the cluster with its elections (rule MC-12).
 */
export function ignoresVoteRequest(context: StepContext, message: Message): boolean {
  if (message.type !== 'RequestVoteRequest' && message.type !== 'PreVoteRequest') return false;
  const { currentTerm } = context.server.persistent;
  if (message.term < currentTerm || !hasRecentLeaderContact(context.server)) return false;
  const isTransfer = message.type === 'RequestVoteRequest' && message.transfer === true;
  if (!activeRules(STICKINESS_RULES, context.options).mayIgnoreRequest(isTransfer)) return false;
  reportRejected(context, 'CQ-3', { term: message.term, currentTerm, leaderId: context.server.volatile.leaderId });
  return true;
}

/** Whether a report says that a server ignored a candidate because it has a leader. */
export const isIgnoredVoteRequest = ({ rule, verdict }: RuleReport): boolean =>
  rule === 'CQ-3' && verdict === 'rejected';
