/** Advances a leader's commitIndex, and applies committed entries on every server (Figure 2, §5.3, §5.4.2). */
import { respondToApplied } from '../core/client-responses.ts';
import { takesEffectAtApply } from '../core/configuration.ts';
import { changeLog } from '../core/durability.ts';
import {
  appliedConfigurationIndex,
  configurationEntryUpTo,
  entryAt,
  lastConfigurationEntry,
  lastIndex,
  type Log,
  termAt,
  withAppliedConfigurationIndex,
} from '../core/log.ts';
import { highestIndexOnQuorum, quorumOfServer } from '../core/quorum.ts';
import { activeRules } from '../core/rules.ts';
import { withProgress, withServerValue } from '../core/state.ts';
import { changeCommitAndApplied, changeRole, emitEffect, type StepContext } from '../core/step-context.ts';
import type { Index, Term } from '../core/types.ts';
import { syncElectionTimer } from '../roles/election-timer.ts';
import * as report from './reports.ts';

/** The decisions that can be overridden to show what goes wrong. An override may use the `_` parameters. */
export const COMMIT_RULES = {
  /**
   * The commit rule: "log[N].term == currentTerm". A majority of replicas doesn't protect an older entry (Figure 8).
   */
  isFromCurrentTerm: (
    log: Log,
    index: Index,
    currentTerm: Term,
    _commitIndex: Index,
    _matchIndex?: readonly Index[],
  ): boolean => termAt(log, index) === currentTerm,
  /** The leader counts its own replica only up to the last index on its disk. */
  ownMatchIndex: (durableIndex: Index, _lastLogIndex: Index): Index => durableIndex,
};

/** A server's matchIndex before and after it grew. */
export interface MatchIncrease {
  readonly oldMatch: Index;
  readonly newMatch: Index;
}

/**
 * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm: set
 * commitIndex = N" (§5.3, §5.4). Only the highest N on a majority needs a check: if that entry is from an earlier
 * term, so are all entries before it.
 *
 * A configuration entry is committed by the configuration that it introduces, which the leader already uses
 * (Commit under the new configuration, MC-3).
 */
export function advanceCommitIndex(context: StepContext, increase: MatchIncrease): void {
  const { server, options } = context;
  const { commitIndex, role } = server.volatile;
  if (role.name !== 'leader' || increase.newMatch <= commitIndex) return;
  const rules = activeRules(COMMIT_RULES, options);
  const { currentTerm, log } = server.persistent;

  const quorum = quorumOfServer(server, options);
  const n = highestIndexOnQuorum(quorum, role.matchIndex, commitIndex);
  if (n > commitIndex && rules.isFromCurrentTerm(log, n, currentTerm, commitIndex, role.matchIndex)) {
    report.commitIndexAdvanced(context, quorum, n);
    commitAndApply(context, n);
    // A configuration that has just taken effect may need fewer replicas, which later entries may already have.
    if (appliedNewConfiguration(context, log)) advanceCommitIndex(context, { oldMatch: n, newMatch: lastIndex(log) });
  } else {
    report.commitIndexUnchanged(context, quorum, n, increase);
  }
}

/** Updates the leader's own slot of matchIndex, after its log has reached the disk up to `durableIndex`. */
export function countOwnReplica(context: StepContext, durableIndex: Index): void {
  const { id, persistent, volatile } = context.server;
  const { role } = volatile;
  if (role.name !== 'leader') return;
  const oldMatch = role.matchIndex[id]!;
  const newMatch = activeRules(COMMIT_RULES, context.options).ownMatchIndex(durableIndex, lastIndex(persistent.log));
  if (newMatch <= oldMatch) return;
  report.ownReplicaCounted(context);
  changeRole(context, withProgress(role, { matchIndex: withServerValue(role.matchIndex, id, newMatch) }));
  advanceCommitIndex(context, { oldMatch, newMatch });
}

/**
 * "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine" (§5.3).
 * This happens in the step that sets commitIndex. A server therefore never starts an election with a configuration
 * entry that it knows is committed but has not applied (Apply before campaigning, LN-4). Applying an entry depends
 * only on the log (Deterministic state machine, AP-2).
 */
export function commitAndApply(context: StepContext, commitIndex: Index): void {
  const { log } = context.server.persistent;
  let { lastApplied } = context.server.volatile;
  const oldLastApplied = lastApplied;
  while (commitIndex > lastApplied) {
    const entry = entryAt(log, lastApplied + 1);
    // commitIndex can be past the end of the log only if the user has disabled one of Raft's rules.
    if (entry === undefined) break;
    lastApplied++;
    emitEffect(context, { type: 'apply', index: lastApplied, entry });
  }
  changeCommitAndApplied(context, commitIndex, lastApplied);
  if (lastApplied === oldLastApplied) return;
  if (lastConfigurationEntry(log) !== null) persistAppliedConfiguration(context, lastApplied);
  report.entriesApplied(context);
  respondToApplied(context);
}

/** If configurations take effect only when they are applied, a restarted server must know the last applied one. */
function persistAppliedConfiguration(context: StepContext, lastApplied: Index): void {
  const { log } = context.server.persistent;
  const entry = configurationEntryUpTo(log, lastApplied);
  if (entry === null || entry.index <= appliedConfigurationIndex(log)) return;
  changeLog(context, withAppliedConfigurationIndex(log, entry.index));
  if (takesEffectAtApply(context.options)) syncElectionTimer(context);
}

const appliedNewConfiguration = ({ server, options }: StepContext, oldLog: Log): boolean =>
  takesEffectAtApply(options) && appliedConfigurationIndex(server.persistent.log) !== appliedConfigurationIndex(oldLog);
