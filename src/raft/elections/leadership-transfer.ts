/** Leadership transfer (diss. §3.10), which changes the leader without waiting for an election timeout. */
import { configurationOf, isVoterIn } from '../core/configuration.ts';
import { canCampaign } from '../roles/election-timer.ts';
import { campaign } from './candidate.ts';
import { actedReport, actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { sendTimeoutNow } from '../replication/timeout-now.ts';
import { lastIndex } from '../core/log.ts';
import type { TimeoutNowRequest } from '../core/messages.ts';
import { sendAppendEntries } from '../replication/leader.ts';
import { leaderExtrasOf, withExtras } from '../core/state.ts';
import { SET_ELECTION_TIMER } from '../core/timers.ts';
import { changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import { type Leader, NOBODY, type Options, type ServerId } from '../core/types.ts';

const TIMEOUT_NOW_RECEIVED = actedReport('LT-3');

/**
 * LT-1, LT-2: stops accepting commands and brings the target's log up to date. A request for a different target aborts
 * the current transfer first, and a request for the leader itself only aborts it. Repeating the same target does not
 * extend the deadline.
 */
export function transferLeadership(context: StepContext, to: ServerId, options: Options): void {
  const { id, persistent, volatile } = context.server;
  const { role, leaderId } = volatile;
  const isVoter = isVoterIn(configurationOf(context.server, options), to);
  if (role.name !== 'leader' || !isVoter || to === leaderExtrasOf(role).transferee) {
    addReport(context, rejectedReport('LT-1', { transferee: to, leaderId }));
    return;
  }
  const leaderWithoutTransfer = leaderExtrasOf(role).transferee === NOBODY ? role : abortTransfer(context, role);
  if (to === id) {
    addReport(context, rejectedReport('LT-1', { transferee: to, leaderId }));
    return;
  }
  addReport(context, actedReportWithFacts('LT-1', { transferee: to }));
  const leader = withTransferTarget(leaderWithoutTransfer, to);
  changeRole(context, leader);
  emitEffect(context, SET_ELECTION_TIMER);
  // `isLevel` is true if the target's log is up to date.
  if (options.rules.isLevel(leader.matchIndex[to]!, lastIndex(persistent.log))) sendTimeoutNow(context, to, options);
  else sendAppendEntries(context, leader, to, options);
}

/** LT-1: whether the leader rejects a client's command because a transfer is in progress. Reports the rejection. */
export function rejectsCommandDuringTransfer(context: StepContext, leader: Leader, { rules }: Options): boolean {
  const { transferee } = leaderExtrasOf(leader);
  // `takesCommandDuring` is true if there is no transfer target.
  if (rules.takesCommandDuring(transferee)) return false;
  addReport(context, rejectedReport('LT-1', { transferee }));
  return true;
}

/** LT-4: aborts a transfer that timed out or was canceled, so the leader accepts commands again. */
export function abortTransfer(context: StepContext, leader: Leader): Leader {
  addReport(context, actedReportWithFacts('LT-4', { transferee: leaderExtrasOf(leader).transferee }));
  const resumedLeader = withTransferTarget(leader, NOBODY);
  changeRole(context, resumedLeader);
  return resumedLeader;
}

const withTransferTarget = (leader: Leader, transferee: ServerId): Leader => withExtras(leader, { transferee });

/** LT-3: starts an election immediately and skips PreVote (PV-6). Only a follower in the request's term does so. */
export function handleTimeoutNowRequest(context: StepContext, request: TimeoutNowRequest, options: Options): void {
  const { persistent, volatile } = context.server;
  // `leadsOnRequest` is true if a server in this role obeys TimeoutNow.
  const mayLead = options.rules.leadsOnRequest(volatile.role.name) && canCampaign(context.server, options);
  if (request.term !== persistent.currentTerm || !mayLead) {
    addReport(context, rejectedReport('LT-3', { term: request.term, currentTerm: persistent.currentTerm }));
    return;
  }
  addReport(context, TIMEOUT_NOW_RECEIVED);
  // `true` marks the election as part of a leadership transfer.
  campaign(context, options, true);
}
