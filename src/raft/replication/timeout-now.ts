/** The last step of a leadership transfer: sending TimeoutNow to a target that is up to date (diss. §3.10). */
import { sendAfterTermWrite } from '../core/durability.ts';
import { actedReport } from '../core/reports.ts';
import { timeoutNowRequest } from '../core/messages.ts';
import { giveUpLease } from './heartbeat-rounds.ts';
import { extrasIn } from '../core/state.ts';
import { report, type Turn } from '../core/turn.ts';
import type { Options, ServerId } from '../core/types.ts';

const TARGET_UP_TO_DATE = actedReport('LT-2');
const TIMEOUT_NOW_SENT = actedReport('LT-3');

/**
 * LT-2, LT-3: called after each reply that shows `follower` is up to date, so a lost TimeoutNow is resent. Does nothing
 * unless `follower` is the transfer target.
 */
export function sendTimeoutNow(turn: Turn, follower: ServerId, options: Options): void {
  const { persistent, volatile } = turn.server;
  if (volatile.role.name !== 'leader' || extrasIn(volatile.role).transferee !== follower) return;
  report(turn, TARGET_UP_TO_DATE);
  report(turn, TIMEOUT_NOW_SENT);
  giveUpLease(turn, volatile.role, options);
  sendAfterTermWrite(turn, follower, timeoutNowRequest(persistent.currentTerm), options);
}
