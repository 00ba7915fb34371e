/** The last step of a leadership transfer: sending TimeoutNow to a target that is up to date (diss. §3.10). */
import { sendAfterTermWrite } from '../core/durability.ts';
import { actedReport } from '../core/reports.ts';
import { timeoutNowRequest } from '../core/messages.ts';
import { giveUpLease } from './heartbeat-rounds.ts';
import { leaderExtrasOf } from '../core/state.ts';
import { addReport, type StepContext } from '../core/step-context.ts';
import type { Options, ServerId } from '../core/types.ts';

const TARGET_UP_TO_DATE = actedReport('LT-2');
const TIMEOUT_NOW_SENT = actedReport('LT-3');

/**
 * LT-2, LT-3: called after each reply that shows `follower` is up to date, so a lost TimeoutNow is resent. Does nothing
 * unless `follower` is the transfer target.
 */
export function sendTimeoutNow(context: StepContext, follower: ServerId, options: Options): void {
  const { persistent, volatile } = context.server;
  if (volatile.role.name !== 'leader' || leaderExtrasOf(volatile.role).transferee !== follower) return;
  addReport(context, TARGET_UP_TO_DATE);
  addReport(context, TIMEOUT_NOW_SENT);
  giveUpLease(context, volatile.role, options);
  sendAfterTermWrite(context, follower, timeoutNowRequest(persistent.currentTerm), options);
}
