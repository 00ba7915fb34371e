/** Handles a client's command: the leader appends it, and any other server redirects the client (§5.3, §8). */
import { clientResponse, respondToApplied } from '../core/client-responses.ts';
import { rejectsCommandDuringTransfer } from '../elections/leadership-transfer.ts';
import { countOwnReplica } from '../replication/commitment.ts';
import { changeLog } from '../core/durability.ts';
import { actedReport, rejectedReport } from '../core/reports.ts';
import { append, lastIndex } from '../core/log.ts';
import { replicate } from '../replication/leader.ts';
import { joinLists } from '../core/short-lists.ts';
import { createLeaderRole } from '../core/state.ts';
import { changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import { type Command, NOBODY, type Options, type RequestId } from '../core/types.ts';

const APPENDED_REPORT = actedReport('LR-1');
const REDIRECTED_REPORT = actedReport('AE-9');

/** LR-1: the leader appends the command and replicates it. It responds only after applying the entry (LR-2). */
export function handleClientRequest(
  context: StepContext,
  request: RequestId,
  command: Command,
  options: Options,
): void {
  const { role } = context.server.volatile;
  if (role.name !== 'leader' || !options.rules.takesCommand(role.name)) {
    redirectClient(context, request, 'LR-1');
    return;
  }
  if (rejectsCommandDuringTransfer(context, role, options)) {
    emitEffect(context, clientResponse(request, { status: 'notLeader', leaderId: NOBODY }));
    return;
  }
  const { currentTerm, log } = context.server.persistent;
  const oldLastIndex = lastIndex(log);
  addReport(context, APPENDED_REPORT);
  // `rules.logged` returns the part of the command that goes into the log, which is all of it unless a rule is
  // disabled.
  changeLog(context, append(log, currentTerm, { kind: 'command', command: options.rules.logged(command) }));
  const pendingRequests = joinLists(role.pending, [{ index: oldLastIndex + 1, request }]);
  changeRole(context, createLeaderRole(role.nextIndex, role.matchIndex, role.sentIndex, pendingRequests, role.extras));
  replicate(context, oldLastIndex, options);
  // These calls have an effect only if a rule is disabled, because the new entry is not yet on disk or applied.
  countOwnReplica(context, role.matchIndex[context.server.id]!, options);
  respondToApplied(context, options);
}

/** Tells the client to try the last known leader (AE-9). The hint may be stale, or `NOBODY` if unknown (EL-8). */
export function redirectClient(context: StepContext, request: RequestId, rule: 'LR-1' | 'CL-1'): void {
  const { leaderId } = context.server.volatile;
  addReport(context, rejectedReport(rule, { leaderId }));
  if (leaderId !== NOBODY) addReport(context, REDIRECTED_REPORT);
  emitEffect(context, clientResponse(request, { status: 'notLeader', leaderId }));
}
