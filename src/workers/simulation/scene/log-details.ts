/** What the logs view needs besides the servers' current state: recent changes, and the data in snapshots. */
import { entryAt, lastIndex, type Log, sameEntry, snapshotOf } from '../../../raft/core/log.ts';
import type { Index, ServerId, Term } from '../../../raft/core/types.ts';
import { isLogMatch, isLogMismatch } from '../../../raft/replication/follower.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { logCell, type LogCell } from '../../../sim/analysis/log-cell.ts';
import { itemAt, toArray } from '../../../sim/util/append-only-list.ts';
import {
  entryAtEvenIfCompacted,
  entryText,
  restoreStateMachine,
  type SimNode,
  type World,
} from '../../../sim/index.ts';
import { firstKeys } from '../frame/key-value-stores.ts';
import { persistentStateOf } from '../frame/server-state.ts';
import type { KeyValues, LogWindow } from '../frame/types.ts';

export interface LogDetails {
  /** The entries that the log had at the scene's `since` and no longer has. Compacted entries don't count. */
  readonly deletedEntries: readonly LogCell[];
  /** The consistency checks (AE-2) of AppendEntries RPCs since then, oldest first. */
  readonly consistencyChecks: readonly ConsistencyCheck[];
  /** The entry that this server applied in the first violation of State Machine Safety, if it took part in that. */
  readonly conflictingApplication: Application | null;
  /** The first keys in the server's snapshot. */
  readonly snapshotStore: KeyValues;
}

export interface ConsistencyCheck {
  readonly prevLogIndex: Index;
  readonly hasPassed: boolean;
}

export interface Application {
  readonly index: Index;
  readonly term: Term;
  /** '' for a no-op, and if the server no longer has the entry. */
  readonly command: string;
}

const MAX_SNAPSHOT_KEYS = 8;

/** Returns the details of each server, S1 first. `events` are those between the two worlds, newest first. */
export function logDetails(
  world: World,
  earlierWorld: World,
  events: readonly SimEvent[],
  window: LogWindow,
): readonly LogDetails[] {
  return world.nodes.map((node, i) => {
    const { log } = persistentStateOf(node);
    const snapshot = snapshotOf(log);
    return {
      deletedEntries: deletedEntries(world, log, earlierWorld.nodes[i], window),
      consistencyChecks: events
        .filter(({ server }) => server === node.id)
        .flatMap(consistencyCheckIn)
        .reverse(),
      conflictingApplication: conflictingApplication(world, node.id, log),
      snapshotStore: snapshot === null ? [] : firstKeys(restoreStateMachine(snapshot), MAX_SNAPSHOT_KEYS),
    };
  });
}

function consistencyCheckIn({ envelope, firedRules }: SimEvent): ConsistencyCheck[] {
  if (envelope?.body.type !== 'AppendEntriesRequest') return [];
  const { prevLogIndex } = envelope.body;
  if (firedRules.some(isLogMismatch)) return [{ prevLogIndex, hasPassed: false }];
  return firedRules.some(isLogMatch) ? [{ prevLogIndex, hasPassed: true }] : [];
}

function conflictingApplication({ violations, ghostState }: World, id: ServerId, log: Log): Application | null {
  const violation = toArray(violations).find(({ check }) => check === 'stateMachineSafety');
  if (violation === undefined || ghostState === null) return null;
  const {
    index,
    term,
    servers: [laterServer, firstServer],
  } = violation;
  // One server can take both parts if it restarted in between. A view can't show that in two rows.
  if (laterServer === firstServer) return null;
  if (id === firstServer) {
    const { entry } = itemAt(ghostState.firstApplications, index - 1)!;
    return { index, term: entry.term, command: entryText(entry) };
  }
  const entry = entryAt(log, index);
  return id === laterServer ? { index, term, command: entry?.term === term ? entryText(entry) : '' } : null;
}

/** Limits the work if a long log was deleted. */
const MAX_INDEXES = 32;

function deletedEntries(world: World, log: Log, earlierNode: SimNode | undefined, { first }: LogWindow): LogCell[] {
  if (earlierNode === undefined) return [];
  const earlierLog = persistentStateOf(earlierNode).log;
  const cells: LogCell[] = [];
  for (let index = first; index <= Math.min(lastIndex(earlierLog), first + MAX_INDEXES); index++) {
    const earlierEntry = entryAt(earlierLog, index);
    if (earlierEntry === undefined) continue;
    const entry = entryAtEvenIfCompacted(world, log, index);
    // After a safety violation, it is unknown which entries a snapshot covers.
    const isDeleted = entry === undefined ? index > log.base.index : !sameEntry(entry, earlierEntry);
    if (isDeleted) cells.push(logCell(earlierEntry, earlierLog, world));
  }
  return cells;
}
