/**
 * The search goal for a stale read: a read that misses a write that completed before the read began (§8). The
 * `ghostObserver` tracks the read's progress, which no server stores, as part of each search state.
 */
import { PLACEHOLDER_WRITE } from '../engine/actions.ts';
import { stepServer } from '../engine/server-step.ts';
import { addValue } from '../engine/shape.ts';
import type { ModelEvent } from '../engine/types.ts';
import { type Entry, entryAt, type ReadMode, termAt } from '../../raft/index.ts';
import { MAX_CLIENTS } from '../../sim/settings/settings.ts';
import { toArray, type World } from '../../sim/index.ts';
import { itemAt } from '../../sim/util/append-only-list.ts';
import { type SearchTarget, UnsupportedQueryError } from '../search-target.ts';

type Write = Pick<Entry, 'index' | 'term'>;
const NO_WRITE: Write = { index: 0, term: 0 };

interface ReadProgress {
  /** The last write that completed before the read began. */
  readonly write: Write;
  /** Whether the read has not started yet, has started, or has returned a stale value. */
  readonly readStatus: 'notStarted' | 'started' | 'stale';
}

export function staleReadTarget(world: World, readMode: ReadMode): SearchTarget<ReadProgress> {
  if (world.options.monotonicReads === true && world.clients.all.length === MAX_CLIENTS) {
    throw new UnsupportedQueryError(
      `The model checker needs a new client for its read, but this run already has the maximum of ${MAX_CLIENTS}.`,
    );
  }
  const responsesIn = ({ before, input }: ModelEvent) =>
    stepServer(before.server, input, world.options).clientResponses;

  function nextState({ write, readStatus }: ReadProgress, event: ModelEvent): ReadProgress {
    const { log } = event.after.server.persistent;
    if (event.input.type === 'read') readStatus = 'started';
    for (const { answer } of responsesIn(event)) {
      if (answer.status === 'applied' && readStatus === 'notStarted') {
        const entry = entryAt(log, answer.index);
        if (writesSearchedKey(entry) && entry.index >= write.index) write = entry;
      } else if (answer.status === 'read') {
        const isWriteOverwritten = write.index >= log.base.index && termAt(log, write.index) !== write.term;
        if (answer.index < write.index || isWriteOverwritten) readStatus = 'stale';
      }
    }
    return { write, readStatus };
  }

  return {
    readMode,
    observesClientResponses: true,
    ghostObserver: {
      initialState: { write: lastCompletedWrite(world), readStatus: 'notStarted' },
      // The cache key for `nextState`, or null for an event that cannot change the read's progress.
      ghostUpdateKey: (event) => (event.input.type === 'read' || responsesIn(event).length > 0 ? event.id : null),
      nextState,
      addToStateHash: (stateHash, { write, readStatus }) => addValue(stateHash, write.index, write.term, readStatus),
    },
    goal: { matchesGhostState: ({ readStatus }) => readStatus === 'stale' },
  };
}

/** Whether the entry writes the key that the model checker's clients write and read. */
const writesSearchedKey = (entry: Entry | undefined): entry is Entry =>
  entry?.payload.kind === 'command' &&
  entry.payload.command['op'] === PLACEHOLDER_WRITE.op &&
  entry.payload.command['key'] === PLACEHOLDER_WRITE.key;

function lastCompletedWrite({ clients, ghostState }: World): Write {
  // A write has no read mode, and an empty `remark` rules out special results such
  // as a cached response or an expired session.
  const completedWrites = toArray(clients.finishedOperations).filter(
    ({ outcome, readMode, remark }) => outcome === 'done' && readMode === null && remark === '',
  );
  const entries = completedWrites
    .map(({ index }) => itemAt(ghostState!.committedRecords, index - 1)?.entry)
    .filter(writesSearchedKey);
  return entries.reduce<Write>(
    (latestWrite, entry) => (entry.index > latestWrite.index ? entry : latestWrite),
    NO_WRITE,
  );
}
