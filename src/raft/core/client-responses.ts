/** The responses to client commands that a leader has accepted. */
import { reporterOf } from './reports.ts';
import { activeRules } from './rules.ts';
import { withPendingRequests } from './state.ts';
import { changeRole, emitEffect, type StepContext } from './step-context.ts';
import { type Answer, type Effect, type Index, NO_WRITE, type PendingRequest, type RequestId } from './types.ts';

export const CLIENT_RESPONSE_RULES = {
  /** "Respond after entry applied to state machine" (§5.3, rule LR-2). */
  mayRespond: (index: Index, lastApplied: Index): boolean => index <= lastApplied,
};

export const NO_PENDING_REQUESTS: readonly PendingRequest[] = [];
const UNKNOWN_OUTCOME: Answer = { status: 'unknown' };
const reportResponded = reporterOf('LR-2'); // Records that the rule "Response after apply" fired.

export function clientResponse(request: RequestId, answer: Answer): Effect {
  // `after` is the disk write that an effect must wait for. A response waits for none.
  return { type: 'answer', request, answer, after: NO_WRITE };
}

/** Responds to the clients whose entries have been applied, in log order (rule LR-2). */
export function respondToApplied(context: StepContext): void {
  const { role, lastApplied } = context.server.volatile;
  if (role.name !== 'leader') return;
  // The user can turn a rule off, which replaces its function with a faulty one.
  const rules = activeRules(CLIENT_RESPONSE_RULES, context.options);
  const { pending } = role;
  let answeredCount = 0;
  while (answeredCount < pending.length && rules.mayRespond(pending[answeredCount]!.index, lastApplied)) {
    const { index, request } = pending[answeredCount++]!;
    emitEffect(context, clientResponse(request, { status: 'applied', index }));
  }
  if (answeredCount === 0) return;
  reportResponded(context);
  const remainingRequests = answeredCount === pending.length ? NO_PENDING_REQUESTS : pending.slice(answeredCount);
  changeRole(context, withPendingRequests(role, remainingRequests));
}

/**
 * A leader that steps down doesn't know the outcome of pending commands: each may still be committed or overwritten.
 */
export function respondUnknown(context: StepContext, pending: readonly PendingRequest[]): void {
  for (const { request } of pending) emitEffect(context, clientResponse(request, UNKNOWN_OUTCOME));
}
