/** Leadership transfer (diss. §3.10), which changes the leader without waiting for an election timeout. */
import { configurationOf, isVoterIn } from '../core/configuration.ts';
import { canCampaign } from '../roles/election-timer.ts';
import { campaign } from './candidate.ts';
import { actedReport, actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { sendTimeoutNow } from '../replication/timeout-now.ts';
import { lastIndex } from '../core/log.ts';
import type { TimeoutNowRequest } from '../core/messages.ts';
import { sendAppendEntries } from '../replication/leader.ts';
import { extrasIn, withExtras } from '../core/state.ts';
import { SET_ELECTION_TIMER } from '../core/timers.ts';
import { changeRole, emit, report, type Turn } from '../core/turn.ts';
import { type Leader, NOBODY, type Options, type ServerId } from '../core/types.ts';

const TIMEOUT_NOW_RECEIVED = actedReport('LT-3');

/**
 * LT-1, LT-2: stops accepting commands and brings the target's log up to date. A request for a different target aborts
 * the current transfer first, and a request for the leader itself only aborts it. Repeating the same target does not
 * extend the deadline.
 */
export function transferLeadership(turn: Turn, to: ServerId, options: Options): void {
  const { id, persistent, volatile } = turn.server;
  const { role, leaderId } = volatile;
  const isVoter = isVoterIn(configurationOf(turn.server, options), to);
  if (role.name !== 'leader' || !isVoter || to === extrasIn(role).transferee) {
    report(turn, rejectedReport('LT-1', { transferee: to, leaderId }));
    return;
  }
  const leaderWithoutTransfer = extrasIn(role).transferee === NOBODY ? role : abortTransfer(turn, role);
  if (to === id) {
    report(turn, rejectedReport('LT-1', { transferee: to, leaderId }));
    return;
  }
  report(turn, actedReportWithFacts('LT-1', { transferee: to }));
  const leader = withTransferTarget(leaderWithoutTransfer, to);
  changeRole(turn, leader);
  emit(turn, SET_ELECTION_TIMER);
  if (options.rules.isLevel(leader.matchIndex[to]!, lastIndex(persistent.log))) sendTimeoutNow(turn, to, options);
  else sendAppendEntries(turn, leader, to, options);
}

/** LT-1: whether the leader rejects a client's command because a transfer is in progress. Reports the rejection. */
export function rejectsCommandDuringTransfer(turn: Turn, leader: Leader, { rules }: Options): boolean {
  const { transferee } = extrasIn(leader);
  if (rules.takesCommandDuring(transferee)) return false;
  report(turn, rejectedReport('LT-1', { transferee }));
  return true;
}

/** LT-4: aborts a transfer that timed out or was canceled, so the leader accepts commands again. */
export function abortTransfer(turn: Turn, leader: Leader): Leader {
  report(turn, actedReportWithFacts('LT-4', { transferee: extrasIn(leader).transferee }));
  const resumedLeader = withTransferTarget(leader, NOBODY);
  changeRole(turn, resumedLeader);
  return resumedLeader;
}

const withTransferTarget = (leader: Leader, transferee: ServerId): Leader => withExtras(leader, { transferee });

/** LT-3: starts an election immediately and skips PreVote (PV-6). Only a follower in the request's term does so. */
export function handleTimeoutNowRequest(turn: Turn, request: TimeoutNowRequest, options: Options): void {
  const { persistent, volatile } = turn.server;
  const mayLead = options.rules.leadsOnRequest(volatile.role.name) && canCampaign(turn.server, options);
  if (request.term !== persistent.currentTerm || !mayLead) {
    report(turn, rejectedReport('LT-3', { term: request.term, currentTerm: persistent.currentTerm }));
    return;
  }
  report(turn, TIMEOUT_NOW_RECEIVED);
  campaign(turn, options, true);
}
