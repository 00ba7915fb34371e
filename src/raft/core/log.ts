/**
 * An immutable log. Versions of a log share one array of entries, and each version is that array plus a length.
 *
 * An append happens in place only if the log ends where the array ends. If the array already continues with the same
 * entry, the log just grows over it, so a replay shares its entries with the original run. Any other append copies the
 * array, so two forks of a log never affect each other.
 *
 * `base` is what precedes the entries: nothing at first, and a snapshot after compaction (§7).
 */
import { type Command, type Configuration, type Index, type Term, NO_TERM, NO_INDEX } from './types.ts';

/** One log entry. `index` and `prevTerm` make it possible to check Log Matching one entry at a time. */
export interface Entry {
  readonly index: Index;
  readonly term: Term;
  /** The term of the previous entry, or 0 for the first entry. */
  readonly prevTerm: Term;
  readonly payload: Payload;
}
export type Payload =
  | { readonly kind: 'noop' }
  | { readonly kind: 'command'; readonly command: Command }
  | { readonly kind: 'configuration'; readonly configuration: Configuration };

/** The index and term of the last compacted entry. Both are 0 if the log has not been compacted. */
export interface LogBase {
  readonly index: Index;
  readonly term: Term;
  /** The configuration as of `index`. */
  readonly lastConfig?: Configuration;
}

/** A snapshot replaces the entries up to and including `index`. */
export interface Snapshot extends LogBase {
  readonly lastConfig: Configuration;
  /** The serialized state machine as of `index`, including its client sessions. */
  readonly data: string;
}

export interface Log {
  readonly base: LogBase | Snapshot;
  /** `entries[i]` has index `base.index + 1 + i`. Only the first `length` entries belong to this log. */
  readonly entries: readonly Entry[];
  readonly length: number;
  /**
   * The last configuration entry. Read it through `lastConfigurationEntry`. The name is fixed, because users of the
   * package store their logs.
   */
  readonly change?: Entry | null;
  /** The index of the last applied configuration entry. Read it through `appliedConfigurationIndex`. */
  readonly applied?: Index;
}

export const NOOP: Payload = { kind: 'noop' };
const NO_ENTRIES: readonly Entry[] = [];
const EMPTY_BASE: LogBase = { index: 0, term: 0 };

/**
 * Returns an empty log with its own array, because the first append writes to that array. `lastConfig` is the initial
 * configuration. Without it, `Options.voters` applies.
 */
export const emptyLog = (lastConfig?: Configuration): Log =>
  logWithoutEntries(lastConfig === undefined ? EMPTY_BASE : { index: 0, term: 0, lastConfig });

/** Returns the log of a new server, which has no configuration until it receives one from a leader. */
export const newServerLog = (): Log => emptyLog(NO_MEMBERS);
const NO_MEMBERS: Configuration = { voters: [], outgoing: [], learners: [] };

/** Returns the index of the last entry, or of the base if the log has no entries. */
export const lastIndex = (log: Log): Index => log.base.index + log.length;

/** Returns the term of the last entry, or of the base if the log has no entries. */
export const lastTerm = (log: Log): Term => (log.length === 0 ? log.base.term : log.entries[log.length - 1]!.term);

/** Returns the entry at `index`, or undefined if there is none or it has been compacted. */
export function entryAt(log: Log, index: Index): Entry | undefined {
  const position = index - log.base.index - 1;
  return position >= 0 && position < log.length ? log.entries[position] : undefined;
}

/**
 * Returns the term at `index`, which may be the index of the base. Returns `NO_TERM` if it is unknown or `index` is 0.
 */
export function termAt(log: Log, index: Index): Term {
  const position = index - log.base.index - 1;
  if (position === -1) return log.base.term;
  return position >= 0 && position < log.length ? log.entries[position]!.term : NO_TERM;
}

/** Returns the last configuration entry in the log, committed or not. Null if there is none after the base. */
export const lastConfigurationEntry = (log: Log): Entry | null => log.change ?? null;

/**
 * Returns the index of the last applied configuration entry. A restarted server needs it if configurations take effect
 * when they are applied.
 */
export const appliedConfigurationIndex = (log: Log): Index => log.applied ?? NO_INDEX;

/** Returns the log with a new entry of `term` appended. */
export function append(log: Log, term: Term, payload: Payload): Log {
  return appendReceived(log, [{ index: lastIndex(log) + 1, term, prevTerm: lastTerm(log), payload }], 0);
}

/** Returns the log with the entries from `received[from]` onward appended. */
export function appendReceived(log: Log, received: readonly Entry[], from: number): Log {
  let { length } = log;
  let next = from;
  while (next < received.length && length < log.entries.length && sameEntry(log.entries[length]!, received[next]!)) {
    length++;
    next++;
  }
  const configurationEntry = findLastConfigurationEntry(received, from, received.length) ?? lastConfigurationEntry(log);
  if (next === received.length) return withEntries(log, log.entries, length, configurationEntry);
  const entries = writableEntries(log, length);
  for (; next < received.length; next++) entries.push(received[next]!);
  return withEntries(log, entries, entries.length, configurationEntry);
}

/**
 * Returns the log without the entries after `index`. The result shares the array, so appending a new entry copies it.
 */
export function truncate(log: Log, index: Index): Log {
  const length = Math.max(0, index - log.base.index);
  return withEntries(log, log.entries, length, configurationEntryUpTo(log, index));
}

/**
 * Returns the last configuration entry at or before `index`, or null if the configuration comes from the log's base.
 */
export function configurationEntryUpTo(log: Log, index: Index): Entry | null {
  const lastEntry = lastConfigurationEntry(log);
  if (lastEntry === null || lastEntry.index <= index) return lastEntry;
  // A disabled rule can leave a gap in the log, so an entry's index may not match its position in the array.
  return findLastConfigurationEntry(log.entries, 0, Math.min(index - log.base.index, log.length));
}

/** Returns the last configuration entry from `entries[from]` to `entries[end - 1]`, or null if there is none. */
function findLastConfigurationEntry(entries: readonly Entry[], from: number, end: number): Entry | null {
  for (let i = end - 1; i >= from; i--) if (entries[i]!.payload.kind === 'configuration') return entries[i]!;
  return null;
}

/** Replaces a prefix of the log with a snapshot. The log must contain the snapshot's last included entry. */
export function compacted(log: Log, snapshot: Snapshot): Log {
  const entries = log.entries.slice(snapshot.index - log.base.index, log.length);
  const lastEntry = lastConfigurationEntry(log);
  const keptConfigurationEntry = lastEntry !== null && lastEntry.index > snapshot.index ? lastEntry : null;
  return withEntries({ ...log, base: snapshot }, entries, entries.length, keptConfigurationEntry);
}

export function withAppliedConfigurationIndex(log: Log, index: Index): Log {
  return withEntries({ ...log, applied: index }, log.entries, log.length, lastConfigurationEntry(log));
}

/** Returns a log that consists only of a snapshot. */
export const logFromSnapshot = (snapshot: Snapshot): Log => logWithoutEntries(snapshot);

/** Returns the log's snapshot, or null if the log starts at entry 1. */
export const snapshotOf = ({ base }: Log): Snapshot | null => ('data' in base ? base : null);

/** Returns up to `count` entries starting at `index`. */
export function entriesFrom(log: Log, index: Index, count: number): readonly Entry[] {
  const start = index - log.base.index - 1;
  const end = Math.min(start + count, log.length);
  return start < end ? log.entries.slice(start, end) : NO_ENTRIES;
}

/** Returns the lowest index with the same term as `index`. Binary search works because terms never decrease. */
export function firstIndexOfTerm(log: Log, index: Index): Index {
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

/** Returns the highest index below `before` whose term is `term`, or `NO_INDEX` if there is none. */
export function lastIndexWithTerm(log: Log, term: Term, before: Index): Index {
  let low = log.base.index;
  let high = Math.min(before - 1, lastIndex(log));
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if (termAt(log, middle) <= term) low = middle;
    else high = middle - 1;
  }
  return low <= before - 1 && termAt(log, low) === term ? low : NO_INDEX;
}

/** Every log comes from this function or the next, so that the JavaScript engine sees a single object shape. */
function logWithoutEntries(base: Log['base']): Log {
  return { base, entries: [], length: 0, change: null, applied: NO_INDEX };
}

function withEntries(log: Log, entries: readonly Entry[], length: number, configurationEntry: Entry | null): Log {
  return { base: log.base, entries, length, change: configurationEntry, applied: appliedConfigurationIndex(log) };
}

/** Returns an array that is safe to push to: the shared array if it ends at `length`, and otherwise a copy. */
const writableEntries = ({ entries }: Log, length: number): Entry[] =>
  entries.length === length ? (entries as Entry[]) : entries.slice(0, length);

/** Compares two entries by value. */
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
