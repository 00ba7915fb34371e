/** Advances commitIndex and applies committed entries (§5.3, §5.4.2). */
import { respondToApplied } from '../core/client-responses.ts';
import { configurationOf } from '../core/configuration.ts';
import { changeLog } from '../core/durability.ts';
import { syncElectionTimer } from '../roles/election-timer.ts';
import { actedReport, actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import {
  configurationEntryUpTo,
  entryAt,
  lastIndex,
  type Log,
  termAt,
  withAppliedConfigurationIndex,
} from '../core/log.ts';
import { majorityIndexOfAllGroups, countQuorum, hasQuorum, withJointConsensusGroup } from '../core/quorum.ts';
import { createLeaderRole, withServerValue } from '../core/state.ts';
import { changeCommitAndApplied, changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import type { Index, Options } from '../core/types.ts';

const OWN_REPLICA_REPORT = actedReport('PS-3');
const INDIRECT_COMMIT_REPORT = actedReport('CM-2');
const APPLIED_REPORT = actedReport('AP-1');

/** PS-3: the leader counts its own replica toward a majority only up to the last index on its disk. */
export function countOwnReplica(context: StepContext, durableIndex: Index, options: Options): void {
  const { id, persistent, volatile } = context.server;
  const { role } = volatile;
  if (role.name !== 'leader') return;
  const oldMatch = role.matchIndex[id]!;
  const ownMatch = options.rules.ownCopy(durableIndex, lastIndex(persistent.log));
  if (ownMatch <= oldMatch) return;
  addReport(context, OWN_REPLICA_REPORT);
  const matchIndex = withServerValue(role.matchIndex, id, ownMatch);
  changeRole(context, createLeaderRole(role.nextIndex, matchIndex, role.sentIndex, role.pending, role.extras));
  advanceCommitIndex(context, oldMatch, ownMatch, options);
}

/**
 * CM-1: called when a server's matchIndex has grown from `oldMatch` to `newMatch`. Advances commitIndex to the highest
 * entry on a majority, if that entry is from the leader's term. If it is older, so are all entries before it, and a
 * majority of replicas does not protect such entries (Figure 8).
 * MC-3: a configuration entry is committed by the configuration that it introduces, which the leader already uses.
 */
export function advanceCommitIndex(context: StepContext, oldMatch: Index, newMatch: Index, options: Options): void {
  const { id, persistent, volatile } = context.server;
  const { commitIndex, role } = volatile;
  if (role.name !== 'leader' || newMatch <= commitIndex) return;
  const { rules } = options;
  const { currentTerm, log } = persistent;
  const { matchIndex } = role;
  // The sets of servers that each need a majority: one, or two during joint consensus.
  const groups = rules.groups(configurationOf(context.server, options));
  const majorityIndex = majorityIndexOfAllGroups(matchIndex, groups, commitIndex, id, rules);
  const canCommit = majorityIndex > commitIndex && rules.mayCommit(log, majorityIndex, currentTerm, commitIndex);
  // Choose the entry to report on. A majority that existed before this update was already reported, so report on
  // `newMatch` instead, unless the majority now commits (as after a configuration change, MC-2).
  const index = canCommit || majorityIndex > Math.max(oldMatch, commitIndex) ? majorityIndex : newMatch;
  const count = countQuorum(matchIndex, index, groups, id, rules);
  const { agreedCount: copies, needed } = count;
  if (canCommit) {
    addReport(
      context,
      actedReportWithFacts(
        'CM-1',
        withJointConsensusGroup({ from: commitIndex + 1, to: majorityIndex, copies, needed }, groups, count),
      ),
    );
    if (termAt(log, commitIndex + 1) < currentTerm) addReport(context, INDIRECT_COMMIT_REPORT);
    commitTo(context, majorityIndex, options);
    // The newly applied configuration may need fewer replicas, which later entries may already have.
    if (appliedNewConfiguration(log, context.server.persistent.log, options)) {
      advanceCommitIndex(context, majorityIndex, lastIndex(log), options);
    }
  } else if (!hasQuorum(count)) {
    addReport(context, rejectedReport('CM-1', withJointConsensusGroup({ index, copies, needed }, groups, count)));
  } else {
    const earlierTermFacts = { index, term: termAt(log, index), copies, needed, currentTerm };
    addReport(context, rejectedReport('CM-1', withJointConsensusGroup(earlierTermFacts, groups, count)));
  }
}

/**
 * AP-1, AP-2: sets commitIndex and immediately applies the new entries in order. A server therefore never starts an
 * election with a configuration entry that it knows is committed but has not applied (LN-4).
 */
export function commitTo(context: StepContext, commitIndex: Index, options: Options): void {
  const { log } = context.server.persistent;
  let { lastApplied } = context.server.volatile;
  const oldLastApplied = lastApplied;
  while (lastApplied < commitIndex) {
    const entry = entryAt(log, lastApplied + 1);
    // Only a disabled rule can move commitIndex past the end of the log.
    if (entry === undefined) break;
    lastApplied++;
    emitEffect(context, { type: 'apply', index: lastApplied, entry });
  }
  changeCommitAndApplied(context, commitIndex, lastApplied);
  if (lastApplied === oldLastApplied) return;
  // `log.change` is the log's latest configuration entry, if it has one.
  if (log.change) persistAppliedConfiguration(context, lastApplied, options);
  addReport(context, APPLIED_REPORT);
  respondToApplied(context, options);
}

/**
 * Persists the index of the applied configuration entry. With the option `membersAtApply`, a configuration takes effect
 * only when it is applied, so a restarted server needs this index.
 */
function persistAppliedConfiguration(context: StepContext, lastApplied: Index, options: Options): void {
  const { log } = context.server.persistent;
  const change = configurationEntryUpTo(log, lastApplied);
  // `log.applied` is the index of the last applied configuration entry.
  if (change === null || change.index <= (log.applied ?? 0)) return;
  changeLog(context, withAppliedConfigurationIndex(log, change.index));
  if (options.membersAtApply === true) syncElectionTimer(context, options);
}

const appliedNewConfiguration = (oldLog: Log, newLog: Log, { membersAtApply }: Options): boolean =>
  membersAtApply === true && oldLog.applied !== newLog.applied;

/** Whether a report comes from a leader counting the replicas of an entry. The three outcomes follow below. */
export const isReplicaCountReport = ({ rule }: Fired): boolean => rule === 'CM-1';

/** Whether the leader advanced commitIndex. */
export const advancesCommitIndex = (fired: Fired): boolean => isReplicaCountReport(fired) && fired.verdict === 'acted';

/** Whether the entry is not on a majority yet. */
export const lacksMajority = (fired: Fired): boolean =>
  isReplicaCountReport(fired) && fired.verdict === 'refused' && fired.facts['currentTerm'] === undefined;

/** Whether the entry is on a majority but is from an earlier term (Figure 8). */
export const lacksOwnTermEntry = (fired: Fired): boolean =>
  isReplicaCountReport(fired) && fired.verdict === 'refused' && fired.facts['currentTerm'] !== undefined;
