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
  /** Rule LT-2: the target must have the leader's whole log, so that it can win the election. */
  isUpToDate: (matchIndex: Index, lastLogIndex: Index): boolean => matchIndex === lastLogIndex,
};

const reportTargetUpToDate = reporterOf('LT-2');
const reportTimeoutNowSent = reporterOf('LT-3');

/** Whether a follower with this matchIndex is ready to take over. */
export const isUpToDate = ({ server, options }: StepContext, matchIndex: Index): boolean =>
  activeRules(TIMEOUT_NOW_RULES, options).isUpToDate(matchIndex, lastIndex(server.persistent.log));

/** LT-2, LT-3: called after each reply that shows `follower` is up to date, so a lost TimeoutNow is resent. */
export function sendTimeoutNowIfTarget(context: StepContext, follower: ServerId): void {
  const { persistent, volatile } = context.server;
  if (volatile.role.name !== 'leader' || leaderExtrasOf(volatile.role).transferee !== follower) return;
  reportTargetUpToDate(context);
  reportTimeoutNowSent(context);
  giveUpLease(context, volatile.role);
  sendAfterTermWrite(context, follower, timeoutNowRequest(persistent.currentTerm));
}
