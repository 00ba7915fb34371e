/**
 * The log as a value: entries share one array, and a log is that array with a length. Appending in place is legal
 * only for the log that ends where the array ends; every other append copies, so two forks of one log never disturb
 * each other, unless the very same entry follows in the array: a replay shares all it does again with what was done
 * first, however long the log is. `base` is what the entries build on: nothing at first, a snapshot after compaction (§7).
 */
import type { Command, Configuration, Index, Term } from './types.ts';

/** One log entry. `index` and `prevTerm` make Log Matching checkable by looking at one entry. */
export interface Entry {
  readonly index: Index;
  readonly term: Term;
  /** Term of the entry before it, 0 for the first. */
  readonly prevTerm: Term;
  readonly payload: Payload;
}
export type Payload =
  | { readonly kind: 'noop' }
  | { readonly kind: 'command'; readonly command: Command }
  | { readonly kind: 'configuration'; readonly configuration: Configuration };

/** Index and term of the last entry that is gone; 0 and 0 while none is. */
export interface LogBase {
  readonly index: Index;
  readonly term: Term;
  /** The members as of that index. */
  readonly lastConfig?: Configuration;
}

/** SN-1: what stands for the entries up to `index`, its last included one. */
export interface Snapshot extends LogBase {
  readonly lastConfig: Configuration;
  /** The state machine as of that index, in its own words, with what it remembers of clients. */
  readonly data: string;
}

export interface Log {
  readonly base: LogBase | Snapshot;
  /** `entries[i]` holds index `base.index + 1 + i`; only the first `length` belong to this log. */
  readonly entries: readonly Entry[];
  readonly length: number;
  /** The last of these entries that changes the members, committed or not (MC-2). */
  readonly change?: Entry | null;
  /** The last change of the members that was applied: where changes count only then, a restart must find it again. */
  readonly applied?: Index;
}

export const NOOP: Payload = { kind: 'noop' };
const NO_ENTRIES: readonly Entry[] = [];
const START: LogBase = { index: 0, term: 0 };

/**
 * A new empty log. Every call makes its own array, because the first append will go into it. `lastConfig`: who the
 * members are from the start; the run's options say it where the log does not.
 */
export const emptyLog = (lastConfig?: Configuration): Log =>
  logOf(lastConfig === undefined ? START : { index: 0, term: 0, lastConfig }, [], 0, null);

/** MC-13: that of a server which is to be added, and belongs to no cluster before it has been told of one. */
export const newServerLog = (): Log => emptyLog(NO_MEMBERS);
const NO_MEMBERS: Configuration = { voters: [], outgoing: [], learners: [] };

/** Index of the last entry, that of the base when there is none. */
export const lastIndex = (log: Log): Index => log.base.index + log.length;

/** Term of the last entry, that of the base when there is none. */
export const lastTerm = (log: Log): Term => (log.length === 0 ? log.base.term : log.entries[log.length - 1]!.term);

/** The entry at `index`, undefined where this log holds none. */
export function entryAt(log: Log, index: Index): Entry | undefined {
  const position = index - log.base.index - 1;
  return position >= 0 && position < log.length ? log.entries[position] : undefined;
}

/** Term of the entry at `index`; 0 where there is none, and at index 0, before the first entry. */
export function termAt(log: Log, index: Index): Term {
  const position = index - log.base.index - 1;
  if (position === -1) return log.base.term;
  return position >= 0 && position < log.length ? log.entries[position]!.term : 0;
}

/** The log with one new entry of `term` at its end. */
export function append(log: Log, term: Term, payload: Payload): Log {
  return extend(log, [{ index: lastIndex(log) + 1, term, prevTerm: lastTerm(log), payload }], 0);
}

/** The log with `received[from]` and those after it at its end. */
export function extend(log: Log, received: readonly Entry[], from: number): Log {
  let { length } = log;
  let next = from;
  while (next < received.length && length < log.entries.length && sameEntry(log.entries[length]!, received[next]!)) {
    length++;
    next++;
  }
  const change = lastChange(received, from, received.length, log.change ?? null);
  if (next === received.length) return logOf(log.base, log.entries, length, change, log.applied);
  const entries = writable(log, length);
  for (; next < received.length; next++) entries.push(received[next]!);
  return logOf(log.base, entries, entries.length, change, log.applied);
}

/** The log without the entries after `index`. It shares the array, so its next append copies. */
export function truncate(log: Log, index: Index): Log {
  const length = Math.max(0, index - log.base.index);
  return logOf(log.base, log.entries, length, configurationEntryUpTo(log, index), log.applied);
}

/** The last entry up to `index` that changes the members; null where only the log's base can say who they are. */
export function configurationEntryUpTo({ change = null, entries, length, base }: Log, index: Index): Entry | null {
  if (change === null || change.index <= index) return change;
  // A broken rule can leave a gap, so that an entry's place is not what its index says.
  return lastChange(entries, 0, Math.min(index - base.index, length), null);
}

/** The last of `entries[from]` to `entries[end - 1]` that changes the members; `before` when none of them does. */
function lastChange(entries: readonly Entry[], from: number, end: number, before: Entry | null): Entry | null {
  for (let i = end - 1; i >= from; i--) if (entries[i]!.payload.kind === 'configuration') return entries[i]!;
  return before;
}

/** The log with a snapshot in place of the entries up to the snapshot's last, which it holds. */
export function compacted(log: Log, snapshot: Snapshot): Log {
  const entries = log.entries.slice(snapshot.index - log.base.index, log.length);
  const { change = null } = log;
  const kept = change !== null && change.index > snapshot.index ? change : null;
  return logOf(snapshot, entries, entries.length, kept, log.applied);
}

/** The log with the note that the change at `applied` counts. */
export const withApplied = ({ base, entries, length, change = null }: Log, applied: Index): Log =>
  logOf(base, entries, length, change, applied);

/** A log that holds a snapshot and nothing after it. */
export const logAfter = (snapshot: Snapshot): Log => logOf(snapshot, [], 0, null);

/** What the log builds on, null while it begins with entry 1. */
export const snapshotOf = ({ base }: Log): Snapshot | null => ('data' in base ? base : null);

/** At most `count` entries from `index` on, as they travel in a message. */
export function entriesFrom(log: Log, index: Index, count: number): readonly Entry[] {
  const start = index - log.base.index - 1;
  const end = Math.min(start + count, log.length);
  return start < end ? log.entries.slice(start, end) : NO_ENTRIES;
}

/** Lowest index whose term is that of `index`. Terms never fall along a log, so halving finds it. */
export function firstOfTerm(log: Log, index: Index): Index {
  const term = termAt(log, index);
  let low = log.base.index + 1;
  let high = index;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (termAt(log, middle) < term) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Highest index below `before` whose term is exactly `term`, 0 when there is none. */
export function lastOfTerm(log: Log, term: Term, before: Index): Index {
  let low = log.base.index;
  let high = Math.min(before - 1, lastIndex(log));
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if (termAt(log, middle) <= term) low = middle;
    else high = middle - 1;
  }
  return low <= before - 1 && termAt(log, low) === term ? low : 0;
}

/** The one place where a log is made: one shape for the engine. */
function logOf(
  base: Log['base'],
  entries: readonly Entry[],
  length: number,
  change: Entry | null,
  applied: Index = 0,
): Log {
  return { base, entries, length, change, applied };
}

/** The array when nobody has appended to it since it had this length, else a copy. The caller only pushes. */
const writable = ({ entries }: Log, length: number): Entry[] =>
  entries.length === length ? (entries as Entry[]) : entries.slice(0, length);

/** The same entry, whether or not it is the same object. */
export function sameEntry(a: Entry, b: Entry): boolean {
  if (a === b) return true;
  return a.index === b.index && a.term === b.term && a.prevTerm === b.prevTerm && samePayload(a.payload, b.payload);
}

function samePayload(a: Payload, b: Payload): boolean {
  if (a === b) return true;
  if (a.kind === 'configuration' && b.kind === 'configuration')
    return sameConfiguration(a.configuration, b.configuration);
  if (a.kind !== 'command' || b.kind !== 'command') return a.kind === b.kind;
  const keys = Object.keys(a.command);
  return keys.length === Object.keys(b.command).length && keys.every((key) => a.command[key] === b.command[key]);
}

export function sameConfiguration(a: Configuration, b: Configuration): boolean {
  const lists = [a.voters, a.outgoing, a.learners];
  return [b.voters, b.outgoing, b.learners].every((list, i) => list.join() === lists[i]!.join());
}
