/** Handles a client's command: the leader appends it, and any other server redirects the client (§5.3, §8). */
import { clientResponse, respondToApplied } from '../core/client-responses.ts';
import { rejectsCommandDuringTransfer } from '../elections/leadership-transfer.ts';
import { countOwnCopy } from '../replication/commitment.ts';
import { changeLog } from '../core/durability.ts';
import { actedReport, rejectedReport } from '../core/reports.ts';
import { append, lastIndex } from '../core/log.ts';
import { replicate } from '../replication/leader.ts';
import { leaderRoleOf } from '../core/state.ts';
import { changeRole, emit, report, type Turn } from '../core/turn.ts';
import { type Command, NOBODY, type Options, type RequestId } from '../core/types.ts';

const APPENDED_REPORT = actedReport('LR-1');
const REDIRECTED_REPORT = actedReport('AE-9');

/** LR-1: the leader appends the command and replicates it. It responds only after applying the entry (LR-2). */
export function handleClientRequest(turn: Turn, request: RequestId, command: Command, options: Options): void {
  const { role } = turn.server.volatile;
  if (role.name !== 'leader' || !options.rules.takesCommand(role.name)) {
    redirectClient(turn, request, 'LR-1');
    return;
  }
  if (rejectsCommandDuringTransfer(turn, role, options)) {
    emit(turn, clientResponse(request, { status: 'notLeader', leaderId: NOBODY }));
    return;
  }
  const { currentTerm, log } = turn.server.persistent;
  const oldLastIndex = lastIndex(log);
  report(turn, APPENDED_REPORT);
  changeLog(turn, append(log, currentTerm, { kind: 'command', command: options.rules.logged(command) }));
  const pendingRequests = role.pending.concat({ index: oldLastIndex + 1, request });
  changeRole(turn, leaderRoleOf(role.nextIndex, role.matchIndex, role.sentIndex, pendingRequests, role.extras));
  replicate(turn, oldLastIndex, options);
  // These calls have an effect only if a rule is broken, because the new entry is not yet on disk or applied.
  countOwnCopy(turn, role.matchIndex[turn.server.id]!, options);
  respondToApplied(turn, options);
}

/** Tells the client to try the last known leader (AE-9). The hint may be stale, or `NOBODY` if unknown (EL-8). */
export function redirectClient(turn: Turn, request: RequestId, rule: 'LR-1' | 'CL-1'): void {
  const { leaderId } = turn.server.volatile;
  report(turn, rejectedReport(rule, { leaderId }));
  if (leaderId !== NOBODY) report(turn, REDIRECTED_REPORT);
  emit(turn, clientResponse(request, { status: 'notLeader', leaderId }));
}
