/** When an entry is committed, and what follows from it (§5.3, §5.4.2). */
import { respondToApplied } from '../core/client-responses.ts';
import { configurationOf } from '../core/configuration.ts';
import { changeLog } from '../core/durability.ts';
import { syncElectionTimer } from '../roles/election-timer.ts';
import { actedReport, actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { configurationEntryUpTo, entryAt, lastIndex, type Log, termAt, withApplied } from '../core/log.ts';
import { agreedIndexOfAllGroups, countQuorum, hasQuorum, withGroup } from '../core/quorum.ts';
import { leaderRoleOf, withSlot } from '../core/state.ts';
import { changeCommitment, changeRole, emit, report, type Turn } from '../core/turn.ts';
import type { Index, Options } from '../core/types.ts';

const OWN_COPY = actedReport('PS-3');
const EARLIER_TERMS = actedReport('CM-2');
const APPLIED = actedReport('AP-1');

/** PS-3: the leader's own copy counts as far as its disk holds it; only then does it help to commit. */
export function countOwnCopy(turn: Turn, durableIndex: Index, options: Options): void {
  const { id, persistent, volatile } = turn.server;
  const { role } = volatile;
  if (role.name !== 'leader') return;
  const before = role.matchIndex[id]!;
  const copy = options.rules.ownCopy(durableIndex, lastIndex(persistent.log));
  if (copy <= before) return;
  report(turn, OWN_COPY);
  const matchIndex = withSlot(role.matchIndex, id, copy);
  changeRole(turn, leaderRoleOf(role.nextIndex, matchIndex, role.sentIndex, role.pending, role.extras));
  advanceCommitIndex(turn, before, copy, options);
}

/**
 * CM-1: one server's copy has grown from `before` to `copied`. Commits what a majority holds, if the highest such
 * entry is of the leader's own term. Terms never fall along a log, so if that entry is older, all before it are; and
 * a majority of copies alone does not protect those (Figure 8). MC-3: an entry that changes the members is committed by
 * those that it names, because the leader goes by it already.
 */
export function advanceCommitIndex(turn: Turn, before: Index, copied: Index, options: Options): void {
  const { id, persistent, volatile } = turn.server;
  const { commitIndex, role } = volatile;
  if (role.name !== 'leader' || copied <= commitIndex) return;
  const { rules } = options;
  const { currentTerm, log } = persistent;
  const { matchIndex } = role;
  const groups = rules.groups(configurationOf(turn.server, options));
  const agreed = agreedIndexOfAllGroups(matchIndex, groups, commitIndex, id, rules);
  const commits = agreed > commitIndex && rules.mayCommit(log, agreed, currentTerm, commitIndex);
  // A majority that stood before this copy came has been judged before, unless others decide now (MC-2); the news is then
  // about `copied`.
  const index = commits || agreed > Math.max(before, commitIndex) ? agreed : copied;
  const count = countQuorum(matchIndex, index, groups, id, rules);
  const { agreed: copies, needed } = count;
  if (commits) {
    report(
      turn,
      actedReportWithFacts('CM-1', withGroup({ from: commitIndex + 1, to: agreed, copies, needed }, groups, count)),
    );
    if (termAt(log, commitIndex + 1) < currentTerm) report(turn, EARLIER_TERMS);
    commitTo(turn, agreed, options);
    // Fewer may be needed from here on, and what follows may lie with them already.
    if (changesAtApply(log, turn.server.persistent.log, options)) {
      advanceCommitIndex(turn, agreed, lastIndex(log), options);
    }
  } else if (!hasQuorum(count)) {
    report(turn, rejectedReport('CM-1', withGroup({ index, copies, needed }, groups, count)));
  } else {
    const older = { index, term: termAt(log, index), copies, needed, currentTerm };
    report(turn, rejectedReport('CM-1', withGroup(older, groups, count)));
  }
}

/**
 * AP-1, AP-2: whatever is committed is applied at once, entry by entry; a state machine is given nothing else. So no server
 * ever stands for election with a change that it knows to be committed and has not applied (LN-4).
 */
export function commitTo(turn: Turn, commitIndex: Index, options: Options): void {
  const { log } = turn.server.persistent;
  let { lastApplied } = turn.server.volatile;
  const before = lastApplied;
  while (lastApplied < commitIndex) {
    const entry = entryAt(log, lastApplied + 1);
    // Only a broken rule lets commitIndex pass the log's end (trap 13).
    if (entry === undefined) break;
    lastApplied++;
    emit(turn, { type: 'apply', index: lastApplied, entry });
  }
  changeCommitment(turn, commitIndex, lastApplied);
  if (lastApplied === before) return;
  if (log.change) keepAppliedChange(turn, lastApplied, options);
  report(turn, APPLIED);
  respondToApplied(turn, options);
}

/** Where a change counts once applied (`membersAtApply`), it must count after a restart as well. */
function keepAppliedChange(turn: Turn, lastApplied: Index, options: Options): void {
  const { log } = turn.server.persistent;
  const change = configurationEntryUpTo(log, lastApplied);
  if (change === null || change.index <= (log.applied ?? 0)) return;
  changeLog(turn, withApplied(log, change.index));
  if (options.membersAtApply === true) syncElectionTimer(turn, options);
}

const changesAtApply = (before: Log, after: Log, { membersAtApply }: Options): boolean =>
  membersAtApply === true && before.applied !== after.applied;

/** Whether a report comes from a leader counting the copies of an entry. It then has one of the three outcomes below. */
export const isCopyCount = ({ rule }: Fired): boolean => rule === 'CM-1';

/** The leader advanced commitIndex. */
export const advancesCommit = (fired: Fired): boolean => isCopyCount(fired) && fired.verdict === 'acted';

/** The entry is not on a majority yet. */
export const lacksCopies = (fired: Fired): boolean =>
  isCopyCount(fired) && fired.verdict === 'refused' && fired.facts['currentTerm'] === undefined;

/** The entry is on a majority, but is from an earlier term (Figure 8). */
export const lacksOwnTermEntry = (fired: Fired): boolean =>
  isCopyCount(fired) && fired.verdict === 'refused' && fired.facts['currentTerm'] !== undefined;
