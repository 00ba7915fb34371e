/** Starts a server, for the first time or after a crash (§5.1). */
import { takesEffectAtApply } from '../core/configuration.ts';
import { appliedConfigurationIndex, lastIndex, newServerLog, snapshotOf } from '../core/log.ts';
import { reporterOf } from '../core/reports.ts';
import { activeRules } from '../core/rules.ts';
import {
  completedWrites,
  createPersistentState,
  createServerState,
  initialPersistentState,
  initialVolatileState,
} from '../core/state.ts';
import { emitEffect, type StepContext } from '../core/step-context.ts';
import { NO_WRITE, NOBODY, type Persistent, type Server, type ServerId, type WriteId } from '../core/types.ts';
import { commitAndApply } from '../replication/commitment.ts';
import { resetElectionTimer } from '../roles/election-timer.ts';
import { delayVotingForLease } from '../roles/leader-stickiness.ts';

export const RECOVERY_RULES = {
  /** A restarted server recovers all of its persistent state: currentTerm, votedFor and the log. */
  recoveredState: (stateOnDisk: Persistent): Persistent => stateOnDisk,
  /** A leader's lease may depend on a heartbeat that a restarted server has forgotten, so the server delays voting. */
  delaysVoteAfterRestart: (): boolean => true,
};

const reportVolatileStateLost = reporterOf('PS-4'); // Volatile state
const reportStartedAsFollower = reporterOf('RO-1'); // Start as follower

/** Creates a server that has not run yet. Step it with a `start` input. `persistent` is the content of its disk. */
export function bootServer(id: ServerId, persistent: Persistent = initialPersistentState()): Server {
  return freshServer(id, persistent, NO_WRITE);
}

/** Creates a server to be added to a cluster. It has no configuration until it receives one from a leader. */
export const bootNewServer = (id: ServerId): Server => bootServer(id, createPersistentState(0, NOBODY, newServerLog()));

/**
 * Only the disk survives a crash. The caller must already have dropped the server's timers, its unfinished writes
 * and the messages that waited for them. The snapshot is restored immediately. The server then relearns commitIndex
 * from the leader and rebuilds the state machine from the log (rule PS-5).
 */
export function restart(context: StepContext): void {
  reportVolatileStateLost(context);
  start(context);
  if (activeRules(RECOVERY_RULES, context.options).delaysVoteAfterRestart()) delayVotingForLease(context);
}

/**
 * Starts as a follower with the state on disk. The ids of disk writes continue from before the crash, so a stale
 * completion can't be mistaken for that of a new write.
 */
export function start(context: StepContext): void {
  const rules = activeRules(RECOVERY_RULES, context.options);
  const { id, persistent, volatile } = context.server;
  context.server = freshServer(id, rules.recoveredState(persistent), volatile.writes.issued);
  const snapshot = snapshotOf(context.server.persistent.log);
  if (snapshot !== null) emitEffect(context, { type: 'restore', snapshot });
  reportStartedAsFollower(context);
  if (takesEffectAtApply(context.options)) reapplyConfigurationEntries(context);
  resetElectionTimer(context);
}

/**
 * If configurations take effect only once they are applied, this restores commitIndex to the last configuration entry
 * that was applied before the crash, so that the server reports that entry as committed when it replicates the next
 * change. Otherwise, a follower could be two configurations behind, and its majorities might not overlap with current
 * ones. etcd persists commitIndex for the same reason.
 */
function reapplyConfigurationEntries(context: StepContext): void {
  const { log } = context.server.persistent;
  const appliedIndex = Math.min(appliedConfigurationIndex(log), lastIndex(log));
  if (appliedIndex > context.server.volatile.commitIndex) commitAndApply(context, appliedIndex);
}

function freshServer(id: ServerId, persistent: Persistent, lastWriteId: WriteId): Server {
  return createServerState(id, persistent, initialVolatileState(persistent.log, completedWrites(lastWriteId)));
}
