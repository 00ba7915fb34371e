/** Starts a server, for the first time or after a crash (§5.1, PS-4). */
import { commitTo } from '../replication/commitment.ts';
import { restartElectionTimer } from '../roles/election-timer.ts';
import { actedReport } from '../core/reports.ts';
import { lastIndex, newServerLog, snapshotOf } from '../core/log.ts';
import { honorLease } from '../roles/leader-stickiness.ts';
import {
  initialPersistentState,
  initialVolatileState,
  createPersistentState,
  createServerState,
  createWriteProgress,
} from '../core/state.ts';
import { emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import { NOBODY, type Options, type Persistent, type Server, type ServerId, type WriteId } from '../core/types.ts';

const VOLATILE_STATE_LOST = actedReport('PS-4');
const STARTED_AS_FOLLOWER = actedReport('RO-1');

/** Creates a server that has not run yet. Step it with a `start` input. `persistent` is the content of its disk. */
export function bootServer(id: ServerId, persistent: Persistent = initialPersistentState()): Server {
  return freshServer(id, persistent, 0);
}

/** MC-13: creates a server to be added to a cluster. It has no configuration until it receives one from a leader. */
export const bootNewServer = (id: ServerId): Server => bootServer(id, createPersistentState(0, NOBODY, newServerLog()));

/**
 * PS-4: only the disk survives a crash. The caller must already have dropped the server's timers, its unfinished writes
 * and the messages that waited for them. The snapshot is restored immediately. The server then relearns commitIndex
 * from the leader and rebuilds the state machine from the log (PS-5).
 */
export function restart(context: StepContext, options: Options): void {
  addReport(context, VOLATILE_STATE_LOST);
  start(context, options);
  // LL-2: a lease may depend on a heartbeat that this server has forgotten, so it doesn't vote for a while.
  if (options.rules.waitsAfterRestart()) honorLease(context, options);
}

/**
 * RO-1: starts as a follower with the state on disk (PS-6). Write ids continue from before the crash, so a stale
 * completion can't be mistaken for that of a new write.
 */
export function start(context: StepContext, options: Options): void {
  const { id, persistent, volatile } = context.server;
  context.server = freshServer(id, options.rules.recovered(persistent), volatile.writes.issued);
  const snapshot = snapshotOf(context.server.persistent.log);
  if (snapshot !== null) emitEffect(context, { type: 'restore', snapshot });
  addReport(context, STARTED_AS_FOLLOWER);
  if (options.membersAtApply === true) reapplyConfigurationEntries(context, options);
  restartElectionTimer(context, options);
}

/**
 * With the option `membersAtApply`, a configuration takes effect only once it is applied. This function restores
 * commitIndex to the last configuration entry that was applied before the crash (`log.applied`), so that the server
 * reports that entry as committed when it replicates the next change. Otherwise, a follower could be two configurations
 * behind, and its majorities might not overlap with current ones. etcd persists commitIndex for the same reason.
 */
function reapplyConfigurationEntries(context: StepContext, options: Options): void {
  const { log } = context.server.persistent;
  const appliedIndex = Math.min(log.applied ?? 0, lastIndex(log));
  if (appliedIndex > context.server.volatile.commitIndex) commitTo(context, appliedIndex, options);
}

function freshServer(id: ServerId, persistent: Persistent, lastWriteId: WriteId): Server {
  return createServerState(
    id,
    persistent,
    initialVolatileState(persistent.log, createWriteProgress(lastWriteId, lastWriteId, lastWriteId, lastWriteId)),
  );
}
