/** The last step of a leadership transfer: sending TimeoutNow to a target that is up to date (diss. §3.10). */
import { sendAfterTermWrite } from '../core/durability.ts';
import { lastIndex } from '../core/log.ts';
import { timeoutNowRequest } from '../core/messages.ts';
import { reporterOf } from '../core/reports.ts';
import { activeRules } from '../core/rules.ts';
import { leaderExtrasOf } from '../core/state.ts';
import type { StepContext } from '../core/step-context.ts';
import type { Index, ServerId } from '../core/types.ts';
import { giveUpLease } from './heartbeat-rounds.ts';

export const TIMEOUT_NOW_RULES = {
  /** The target must have the leader's whole log, so that it can win the election. */
  isUpToDate: (matchIndex: Index, lastLogIndex: Index): boolean => matchIndex === lastLogIndex,
};

// Each of these records that a rule took effect, so that the UI can explain the event.
const reportTargetUpToDate = reporterOf('LT-2'); // Transfer target catch-up
const reportTimeoutNowSent = reporterOf('LT-3'); // TimeoutNow

/** Whether a follower with this matchIndex is ready to take over. */
export const isUpToDate = ({ server, options }: StepContext, matchIndex: Index): boolean =>
  activeRules(TIMEOUT_NOW_RULES, options).isUpToDate(matchIndex, lastIndex(server.persistent.log));

/** Called after each reply that shows that `follower` is up to date, so that a lost TimeoutNow is resent. */
export function sendTimeoutNowIfTarget(context: StepContext, follower: ServerId): void {
  const { persistent, volatile } = context.server;
  if (volatile.role.name !== 'leader' || leaderExtrasOf(volatile.role).transferee !== follower) return;
  reportTargetUpToDate(context);
  reportTimeoutNowSent(context);
  giveUpLease(context, volatile.role);
  sendAfterTermWrite(context, follower, timeoutNowRequest(persistent.currentTerm));
}
