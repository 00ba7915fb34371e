/** Starting, for the first time or again after a crash (§5.1, PS-4). */
import { commitTo } from '../replication/commitment.ts';
import { restartElectionTimer } from '../roles/election-timer.ts';
import { actedReport } from '../core/reports.ts';
import { lastIndex, newServerLog, snapshotOf } from '../core/log.ts';
import { honorLease } from '../roles/leader-stickiness.ts';
import { freshPersistent, freshVolatile, persistentOf, serverOf, writesOf } from '../core/state.ts';
import { emit, report, type Turn } from '../core/turn.ts';
import { NOBODY, type Options, type Persistent, type Server, type ServerId, type WriteId } from '../core/types.ts';

const FORGOT = actedReport('PS-4');
const FOLLOWS = actedReport('RO-1');

/** A server before its first step: `start` starts it. `persistent` gives it a history that its disk holds. */
export function bootServer(id: ServerId, persistent: Persistent = freshPersistent()): Server {
  return startOf(id, persistent, 0);
}

/** MC-13: one that comes later, to be added. It belongs to no cluster before a leader has told it of one. */
export const bootNewServer = (id: ServerId): Server => bootServer(id, persistentOf(0, NOBODY, newServerLog()));

/**
 * PS-4: nothing else of the life before than its disk is left: the environment has dropped its timers, its writes
 * under way and the messages that waited for them. commitIndex and lastApplied are found again from the leader and the
 * log, and the state machine with them (PS-5); what a snapshot covers is there at once.
 */
export function restart(turn: Turn, options: Options): void {
  report(turn, FORGOT);
  start(turn, options);
  if (options.rules.waitsAfterRestart()) honorLease(turn, options);
}

/**
 * RO-1: begins as a follower with all that its disk held (PS-6). The numbering of writes goes on, so that no report
 * about a life before is ever taken for one about this.
 */
export function start(turn: Turn, options: Options): void {
  const { id, persistent, volatile } = turn.server;
  turn.server = startOf(id, options.rules.recovered(persistent), volatile.writes.issued);
  const snapshot = snapshotOf(turn.server.persistent.log);
  if (snapshot !== null) emit(turn, { type: 'restore', snapshot });
  report(turn, FOLLOWS);
  if (options.membersAtApply === true) applyChanges(turn, options);
  restartElectionTimer(turn, options);
}

/**
 * Where a change of the members counts once it is applied, it must count again at once. And whoever is sent the next change
 * must hear that this one is committed: else it would go by members two changes ago, whose majorities miss those of now.
 * etcd keeps commitIndex on disk for that.
 */
function applyChanges(turn: Turn, options: Options): void {
  const { log } = turn.server.persistent;
  const known = Math.min(log.applied ?? 0, lastIndex(log));
  if (known > turn.server.volatile.commitIndex) commitTo(turn, known, options);
}

function startOf(id: ServerId, persistent: Persistent, issued: WriteId): Server {
  return serverOf(id, persistent, freshVolatile(persistent.log, writesOf(issued, issued, issued, issued)));
}
