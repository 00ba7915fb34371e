/** The responses to client commands that a leader has accepted. */
import { actedReport } from './reports.ts';
import { createLeaderRole } from './state.ts';
import { changeRole, emitEffect, addReport, type StepContext } from './step-context.ts';
import type { Answer, Effect, Options, PendingRequest, RequestId } from './types.ts';

const RESPONDED_REPORT = actedReport('LR-2');
const UNKNOWN_OUTCOME: Answer = { status: 'unknown' };
export const NO_PENDING_REQUESTS: readonly PendingRequest[] = [];

export function clientResponse(request: RequestId, answer: Answer): Effect {
  // `after` is the disk write that the response must wait for, and 0 means none.
  return { type: 'answer', request, answer, after: 0 };
}

/** LR-2: responds to the clients whose entries have been applied, in log order. */
export function respondToApplied(context: StepContext, options: Options): void {
  const { role, lastApplied } = context.server.volatile;
  if (role.name !== 'leader') return;
  const { pending } = role;
  let answeredCount = 0;
  while (answeredCount < pending.length && options.rules.mayAnswer(pending[answeredCount]!.index, lastApplied)) {
    const { index, request } = pending[answeredCount++]!;
    emitEffect(context, clientResponse(request, { status: 'applied', index }));
  }
  if (answeredCount === 0) return;
  addReport(context, RESPONDED_REPORT);
  const remainingRequests = answeredCount === pending.length ? NO_PENDING_REQUESTS : pending.slice(answeredCount);
  changeRole(
    context,
    createLeaderRole(role.nextIndex, role.matchIndex, role.sentIndex, remainingRequests, role.extras),
  );
}

/**
 * A leader that steps down doesn't know the outcome of pending commands: each may still be committed or overwritten.
 */
export function respondUnknown(context: StepContext, pending: readonly PendingRequest[]): void {
  for (const { request } of pending) emitEffect(context, clientResponse(request, UNKNOWN_OUTCOME));
}
