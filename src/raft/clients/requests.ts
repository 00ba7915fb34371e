/** A client's command arrives at a server: taken by the leader, sent elsewhere by the others (§5.3, §8). */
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

const APPENDED = actedReport('LR-1');
const REDIRECTED = actedReport('AE-9');

/** LR-1: the leader appends the command to its log and sends it on; the answer waits until it is applied (LR-2). */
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
  const before = lastIndex(log);
  report(turn, APPENDED);
  changeLog(turn, append(log, currentTerm, { kind: 'command', command: options.rules.logged(command) }));
  const pending = role.pending.concat({ index: before + 1, request });
  changeRole(turn, leaderRoleOf(role.nextIndex, role.matchIndex, role.sentIndex, pending, role.extras));
  replicate(turn, before, options);
  // Neither has anything to do yet, unless a rule is broken: the disk does not hold the entry, and it is not applied.
  countOwnCopy(turn, role.matchIndex[turn.server.id]!, options);
  respondToApplied(turn, options);
}

/** Not the leader. The hint may be wrong, or nobody (EL-8); redirects are all that leaderId is good for (AE-9). */
export function redirectClient(turn: Turn, request: RequestId, rule: 'LR-1' | 'CL-1'): void {
  const { leaderId } = turn.server.volatile;
  report(turn, rejectedReport(rule, { leaderId }));
  if (leaderId !== NOBODY) report(turn, REDIRECTED);
  emit(turn, clientResponse(request, { status: 'notLeader', leaderId }));
}
