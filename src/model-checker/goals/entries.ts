/**
 * Search goals for log entries: whether an entry can be lost, overwritten, committed or applied. A target is the goal
 * of a search, together with an observer that tracks the ghost state needed to recognize it. Ghost state is history that
 * no server stores, such as the record of all committed entries in `checkerState`.
 */
import { isLeading } from '../engine/predicates.ts';
import { NO_GHOST_STATE } from '../engine/commit-ghost.ts';
import type { ModelEvent, ModelStep } from '../engine/types.ts';
import { type Entry, entryAt, type Log, type Server } from '../../raft/index.ts';
import { sameEntry } from '../../raft/core/log.ts';
import { entryAtEvenIfCompacted, toArray, type World } from '../../sim/index.ts';
import { commitsAt } from '../../sim/state/commits.ts';
import type { EntryQuery } from '../types.ts';
import { type SearchTarget, ALREADY_TRUE } from '../search-target.ts';
import { entriesAt, existingEntry } from './entry-lookup.ts';
import { type SafetyGhostState, safetyObserver } from './safety-observer.ts';

/** These targets only read the ghost state, and check no safety property. */
const NO_PROPERTIES = [] as const;

export function entryLostTarget(world: World, { index, term }: EntryQuery): SearchTarget<null> {
  const entry = existingEntry(world, index, term);
  // The search can't see the entries inside a snapshot, so check here whether an existing snapshot has a different
  // entry.
  // `durable` is a server's state on disk, and `base.index` is the last index in its snapshot.
  const compactedLogs = world.nodes.map(({ durable }) => durable.log).filter(({ base }) => base.index >= index);
  const isReplacedInSnapshot = compactedLogs.some(
    (log) => !sameEntry(entryAtEvenIfCompacted(world, log, index) ?? entry, entry),
  );
  return {
    ghostObserver: NO_GHOST_STATE,
    goal: { matchesState: ({ servers }) => isReplacedInSnapshot || isLost(entry, servers) },
  };
}

/**
 * Looks for the loss of any committed entry. With a disabled rule, a server's commitIndex can cover an uncommitted
 * entry. That entry counts too, because a client may have been told that it succeeded.
 */
export function committedEntryLostTarget(world: World): SearchTarget<SafetyGhostState> {
  return {
    ghostObserver: safetyObserver(world, NO_PROPERTIES, ['committedEntries']),
    goal: {
      matchesState({ servers, ghostState: { checkerState } }) {
        const { items, length } = checkerState.committedRecords;
        for (let i = length - 1; i >= 0; i--) {
          const { entry } = items[i]!;
          if (isLost(entry, servers)) return true;
          // If every server has this entry, Log Matching (§5.3) implies that they have all earlier entries too.
          if (!world.hasLostSafetyGuarantees && servers.every(({ persistent }) => holdsEntry(persistent.log, entry)))
            break;
        }
        return false;
      },
    },
  };
}

export function entryOverwrittenTarget(world: World, query: EntryQuery): SearchTarget<null> {
  const entry = existingEntry(world, query.index, query.term);
  return eventTarget(query, (event) => overwrites(event, entry));
}

export function committedEntryOverwrittenTarget(world: World): SearchTarget<SafetyGhostState> {
  const matchesStep = ({ before, events }: ModelStep<SafetyGhostState>): boolean =>
    events.some(
      (event) =>
        event.before.server.persistent.log !== event.after.server.persistent.log &&
        toArray(before.ghostState.checkerState.committedRecords).some(({ entry }) => overwrites(event, entry)),
    );
  return { ghostObserver: safetyObserver(world, NO_PROPERTIES, ['committedEntries']), goal: { matchesStep } };
}

const overwrites = ({ input, before, after }: ModelEvent, entry: Entry): boolean =>
  input.type === 'message' &&
  holdsEntry(before.server.persistent.log, entry) &&
  !holdsEntry(after.server.persistent.log, entry);

export function entryCommittedTarget(world: World, query: EntryQuery): SearchTarget {
  const { index, server } = query;
  const isQueriedEntry = matcherFor(world, query);
  if (server !== undefined) {
    return eventTarget(query, ({ before: { server: before }, after: { server: after } }) => {
      // A leader that commits its own removal steps down in the same event.
      const asLeader =
        isLeading(after) || (isLeading(before) && before.persistent.currentTerm === after.persistent.currentTerm);
      const commitsIndex = before.volatile.commitIndex < index && after.volatile.commitIndex >= index;
      return asLeader && commitsIndex && isQueriedEntry(entryAt(after.persistent.log, index));
    });
  }
  const target: SearchTarget<SafetyGhostState> = {
    // 'commitsAtAlreadyRecordedIndexes' also tracks commits at an index that is already committed.
    ghostObserver: safetyObserver(world, NO_PROPERTIES, ['committedEntries', 'commitsAtAlreadyRecordedIndexes']),
    goal: {
      matchesState: ({ ghostState }) =>
        commitsAt(ghostState.checkerState, index).some(({ entry }) => isQueriedEntry(entry)),
    },
  };
  return target;
}

export function entryAppliedTarget(world: World, query: EntryQuery): SearchTarget<null> {
  const { index, server: requestedServer } = query;
  const isQueriedEntry = matcherFor(world, query);
  const hasApplied = ({ id, status, server: { persistent, volatile } }: World['nodes'][number]): boolean =>
    (requestedServer ?? id) === id &&
    status === 'up' &&
    volatile.lastApplied >= index &&
    isQueriedEntry(entryAtEvenIfCompacted(world, persistent.log, index));
  if (world.nodes.some(hasApplied)) return ALREADY_TRUE;
  return eventTarget(
    query,
    ({ before: { server: before }, after: { server: after } }) =>
      before.volatile.lastApplied < index &&
      after.volatile.lastApplied >= index &&
      isQueriedEntry(entryAt(after.persistent.log, index)),
  );
}

/** Looks for an event at the server that the question names, or at any server if it names none. */
function eventTarget({ server }: EntryQuery, matchesEvent: (event: ModelEvent) => boolean): SearchTarget<null> {
  if (server === undefined) return { ghostObserver: NO_GHOST_STATE, goal: { matchesEvent } };
  const goal = { matchesEvent: (event: ModelEvent) => event.after.server.id === server && matchesEvent(event) };
  return { ghostObserver: NO_GHOST_STATE, nonInterchangeableServers: [server], goal };
}

/** Returns a test for the query's entry. If no server has the entry yet, a leader of its term may still create it. */
function matcherFor(world: World, { index, term }: EntryQuery): (entry: Entry | undefined) => boolean {
  const knownEntry = entriesAt(world, index).find((entry) => entry.term === term);
  return (entry) =>
    entry !== undefined && (knownEntry === undefined ? entry.term === term : sameEntry(entry, knownEntry));
}

/** An index inside the snapshot counts as present, because the entry there was checked when it was committed. */
export function holdsEntry(log: Log, entry: Entry): boolean {
  const storedEntry = entryAt(log, entry.index);
  return storedEntry === undefined ? entry.index <= log.base.index : sameEntry(storedEntry, entry);
}

/** Whether no server stores the entry, or some server treats another entry at its index as committed. */
function isLost(entry: Entry, servers: readonly Server[]): boolean {
  let isStored = false;
  for (const {
    persistent: { log },
    volatile,
  } of servers) {
    if (holdsEntry(log, entry)) isStored = true;
    else if (volatile.commitIndex >= entry.index && entryAt(log, entry.index) !== undefined) return true;
  }
  return !isStored;
}
