/** Handles a client's command: the leader appends it, and any other server redirects the client (§5.3, §8). */
import { clientResponse, respondToApplied } from '../core/client-responses.ts';
import { changeLog } from '../core/durability.ts';
import { append, lastIndex } from '../core/log.ts';
import { reporterOf, reportRejected } from '../core/reports.ts';
import { activeRules } from '../core/rules.ts';
import { joinLists } from '../core/short-lists.ts';
import { withPendingRequests } from '../core/state.ts';
import { changeRole, emitEffect, type StepContext } from '../core/step-context.ts';
import { type Command, NOBODY, type RequestId, type RoleName } from '../core/types.ts';
import { rejectsCommandDuringTransfer } from '../elections/leadership-transfer.ts';
import { countOwnReplica } from '../replication/commitment.ts';
import { replicate } from '../replication/leader.ts';

/** The user can disable a rule, and `activeRules` then returns a faulty replacement for its function. */
export const CLIENT_REQUEST_RULES = {
  /** Only the leader accepts commands. */
  acceptsCommands: (role: RoleName): boolean => role === 'leader',
  /** The whole command goes into the log, because duplicate detection needs its session and its sequence number. */
  commandToLog: (command: Command): Command => command,
};

// A report records which rule a server applied, so that the page can explain the event.
const reportAppended = reporterOf('LR-1'); // Client commands
const reportRedirected = reporterOf('AE-9'); // Leader hint

/**
 * "If command received from client: append entry to local log, respond after entry applied to state machine" (§5.3).
 * The request stays pending until `respondToApplied` answers it.
 */
export function handleClientRequest(context: StepContext, request: RequestId, command: Command): void {
  const rules = activeRules(CLIENT_REQUEST_RULES, context.options);
  const { role } = context.server.volatile;
  if (role.name !== 'leader' || !rules.acceptsCommands(role.name)) {
    redirectClient(context, request, 'LR-1');
    return;
  }
  if (rejectsCommandDuringTransfer(context, role)) {
    emitEffect(context, clientResponse(request, { status: 'notLeader', leaderId: NOBODY }));
    return;
  }
  const { currentTerm, log } = context.server.persistent;
  const oldLastIndex = lastIndex(log);
  reportAppended(context);
  changeLog(context, append(log, currentTerm, { kind: 'command', command: rules.commandToLog(command) }));
  changeRole(context, withPendingRequests(role, joinLists(role.pending, [{ index: oldLastIndex + 1, request }])));
  replicate(context, oldLastIndex);
  // These calls have an effect only if a rule is disabled, because the new entry is not yet on disk or applied.
  countOwnReplica(context, role.matchIndex[context.server.id]!);
  respondToApplied(context);
}

/**
 * Tells the client to try the last known leader. The hint may be stale, or `NOBODY` if unknown. The rejection is
 * reported under `rule`: "Client commands" (LR-1) or "Client redirection" (CL-1).
 */
export function redirectClient(context: StepContext, request: RequestId, rule: 'LR-1' | 'CL-1'): void {
  const { leaderId } = context.server.volatile;
  reportRejected(context, rule, { leaderId });
  if (leaderId !== NOBODY) reportRedirected(context);
  emitEffect(context, clientResponse(request, { status: 'notLeader', leaderId }));
}
