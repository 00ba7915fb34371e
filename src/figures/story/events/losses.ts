/** Finds the entries that a server loses in an event, including those that a snapshot stands for. */
import { shortEntryRange } from '#narration/core/numbers.ts';
import { entryAt, lastIndex, type Log, sameEntry } from '#raft/core/log.ts';
import type { Index } from '#raft/core/types.ts';
import type { EventId, SimEvent } from '#sim/state/types.ts';
import { distinctEntryName, type EntryInLog } from './cells.ts';
import { type Replay, snapshotKey } from './replay.ts';

/** Returns the entries from `first` on, by their indexes. The log that a snapshot was taken of has its entries. */
function entriesOf({ compactedLogs }: Replay, log: Log, first: Index): ReadonlyMap<Index, EntryInLog> {
  const entries = new Map<Index, EntryInLog>();
  let source: Log | undefined = log;
  for (let index = lastIndex(log); index >= first; index--) {
    while (source && index <= source.base.index) source = compactedLogs.get(snapshotKey(source));
    const entry = source && entryAt(source, index);
    if (entry) entries.set(index, { log: source!, entry });
  }
  return entries;
}

interface Loss {
  readonly name: string;
  /** In ascending order. */
  readonly entries: readonly EntryInLog[];
  /** The last event in which one of them was lost. */
  readonly eventId: EventId;
}

/** Finds the entries of `before` that `after` has neither in its log nor in its snapshot. */
function lossBetween(replay: Replay, before: Log, after: Log): Omit<Loss, 'eventId'> | null {
  if (before.entries === after.entries && before.base === after.base && before.length <= after.length) return null;
  const first = Math.min(before.base.index, after.base.index) + 1;
  const kept = entriesOf(replay, after, first);
  const lost = [...entriesOf(replay, before, first)].filter(
    ([index, { entry }]) => !kept.has(index) || !sameEntry(kept.get(index)!.entry, entry),
  );
  if (lost.length === 0) return null;
  const [last, newest] = lost[0]!;
  const name =
    lost.length === 1 && newest.entry.payload.kind !== 'noop'
      ? distinctEntryName(replay, newest, kept.get(last))
      : shortEntryRange(lost.at(-1)![0], last);
  return { name, entries: lost.map(([, entry]) => entry).reverse() };
}

/** The losses in some events of one server. Losses of neighboring entries are joined. */
export function lossesIn(replay: Replay, events: readonly SimEvent[]): readonly Loss[] {
  const losses: Loss[] = [];
  for (const { id: eventId, before, after } of events) {
    const loss = before && after && lossBetween(replay, before.persistent.log, after.persistent.log);
    if (!loss) continue;
    const isAdjacent = losses.at(-1)?.entries[0]!.entry.index === loss.entries.at(-1)!.entry.index + 1;
    const entries = isAdjacent ? [...loss.entries, ...losses.pop()!.entries] : null;
    losses.push(
      entries
        ? { entries, name: shortEntryRange(entries[0]!.entry.index, entries.at(-1)!.entry.index), eventId }
        : { ...loss, eventId },
    );
  }
  return losses;
}
