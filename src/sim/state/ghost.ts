/**
 * Ghost state: global facts that no server can see, such as who led each term, which entries were created and
 * committed, and what was applied first. The safety checks compare the servers with it. Its lists are append-only and
 * shared, so a fork copies only a few small arrays.
 */
import { type Entry, type Log, lastIndex, termAt } from '../../raft/core/log.ts';
import type { Configuration, Index, Persistent, Server, ServerId, Term } from '../../raft/core/types.ts';
import { appendItem, itemAt, emptyList, type AppendOnlyList } from '../util/append-only-list.ts';
import type { EventId } from './types.ts';

export interface Ghost {
  /** The recently active terms. They are mutated in place, so a fork copies them. */
  terms: TermGhost[];
  /** The older terms. A term moves back to `terms` when it is needed again. */
  past: AppendOnlyList<TermGhost>;
  highestTerm: Term;
  /** The committed entries, with index i at position i - 1. They are never overwritten. */
  ledger: AppendOnlyList<CommittedRecord>;
  /** The first entry that any server applied at each index, with index i at position i - 1. */
  applied: AppendOnlyList<Application>;
  /** For each server, an index up to which its log is known to match `ledger`. */
  verified: Int32Array;
  /** For each server, the contents of its disk after the last event. */
  readonly durable: (Persistent | null)[];
  /** The server's state when it was last checked during the current event; null if it has not been checked yet. */
  lastCheckedState: Server | null;
  /** The acknowledgments sent in the current event, as flattened triples of leader, term and matchIndex. */
  acknowledgements: number[];
  /** The entries applied in the current event. */
  applications: AppliedEntry[];
}

export interface TermGhost {
  readonly term: Term;
  /** Empty if the term occurs only in the starting logs. Has several leaders only if Election Safety is violated. */
  readonly leaders: LeaderGhost[];
  /**
   * The entries created in this term. There are several ranges only if two leaders of the term started at different
   * indexes.
   */
  readonly entryRanges: EntryRange[];
}

/** One leader of one term. A replica counts only for the leader to which it was acknowledged. */
export interface LeaderGhost {
  readonly server: ServerId;
  readonly term: Term;
  readonly electedBy: EventId;
  /** The leader's log. After it steps down, the prefix that `ledger` covers is dropped. */
  log: Log;
  /** For each server, the last entry from the leader's term that the server has stored and acknowledged. */
  acked: Int32Array;
  /** For each server, the index up to which its acknowledgments have been examined. */
  seen: Int32Array;
  /** The configuration that the leader used as of its last event. */
  configuration: Configuration;
  /** The index of the last committed entry from the leader's own term. */
  committed: Index;
}

/** Entries of one term from index `first` on, without a gap. */
interface EntryRange {
  readonly first: Index;
  created: AppendOnlyList<CreatedEntry>;
}

interface CreatedEntry {
  readonly entry: Entry;
  readonly server: ServerId;
  readonly event: EventId;
}

export interface CommittedRecord {
  readonly entry: Entry;
  /** The term of the leader that committed the entry, or of the server that claimed it. */
  readonly committedIn: Term;
  readonly event: EventId;
  /**
   * Set if the entry is not actually committed, but a server treated it as committed and may have told a client so.
   */
  readonly claimed: boolean;
}

interface AppliedEntry {
  readonly entry: Entry;
  /** The hash of the state machine after the entry. A snapshot that ends at this index must have the same hash. */
  readonly content: number;
  /** The index that the server should have applied next. */
  readonly expected: Index;
}
interface Application extends Omit<AppliedEntry, 'expected'> {
  readonly server: ServerId;
  readonly event: EventId;
}

/** More terms than this are rarely active at the same time, except with a broken rule or very long delays. */
const MAX_LIVE_TERMS = 8;

export function createGhost(servers: number): Ghost {
  return {
    terms: [],
    past: emptyList(),
    highestTerm: 0,
    ledger: emptyList(),
    applied: emptyList(),
    verified: new Int32Array(servers + 1),
    durable: new Array<Persistent | null>(servers + 1).fill(null),
    lastCheckedState: null,
    acknowledgements: [],
    applications: [],
  };
}

/** Grows the per-server arrays for a newly added server. */
export function addServerToGhost(ghost: Ghost): void {
  ghost.durable.push(null);
  ghost.verified = widenSlots(ghost.verified, ghost.durable.length);
  for (const term of ghost.terms) widenTerm(term, ghost.durable.length);
}

function widenTerm({ leaders }: TermGhost, length: number): void {
  for (const leader of leaders) {
    leader.acked = widenSlots(leader.acked, length);
    leader.seen = widenSlots(leader.seen, length);
  }
}

function widenSlots(slots: Int32Array, length: number): Int32Array {
  if (slots.length === length) return slots;
  const widerSlots = new Int32Array(length);
  widerSlots.set(slots);
  return widerSlots;
}

export function forkGhost(ghost: Ghost): Ghost {
  return {
    ...ghost,
    terms: ghost.terms.map(forkTerm),
    verified: ghost.verified.slice(),
    durable: ghost.durable.slice(),
    lastCheckedState: null,
    acknowledgements: [],
    applications: [],
  };
}

const forkTerm = ({ term, leaders, entryRanges }: TermGhost): TermGhost => ({
  term,
  leaders: leaders.map((leader) => ({ ...leader, acked: leader.acked.slice(), seen: leader.seen.slice() })),
  entryRanges: entryRanges.map((range) => ({ ...range })),
});

/** Returns the mutable record of `term`, or null if there is none. The newest terms are searched first. */
export function termGhost(ghost: Ghost, term: Term): TermGhost | null {
  const { terms } = ghost;
  for (let i = terms.length - 1; i >= 0; i--) if (terms[i]!.term === term) return terms[i]!;
  return term > ghost.highestTerm ? null : reactivateTerm(ghost, term);
}

function addTerm(ghost: Ghost, term: Term): TermGhost {
  const newTerm: TermGhost = { term, leaders: [], entryRanges: [] };
  ghost.highestTerm = Math.max(ghost.highestTerm, term);
  activateTerm(ghost, newTerm);
  return newTerm;
}

/** Every term that has a record, in no particular order. */
export function* allTerms({ terms, past }: Ghost): Generator<TermGhost> {
  yield* terms;
  for (let i = past.length - 1; i >= 0; i--) yield past.items[i]!;
}

/** Returns the record of `server` as leader of `term`, or undefined if it didn't lead that term. */
export function leaderGhost(ghost: Ghost, server: ServerId, term: Term): LeaderGhost | undefined {
  return termGhost(ghost, term)?.leaders.find((leader) => leader.server === server);
}

/** Every leader of every term, in no particular order. */
export function* allLeaders(ghost: Ghost): Generator<LeaderGhost> {
  for (const { leaders } of allTerms(ghost)) yield* leaders;
}

/** Returns the entry that was created at `index` in a term, with the server and event that created it. */
export function createdAt({ entryRanges }: TermGhost, index: Index): CreatedEntry | undefined {
  for (const { first, created } of entryRanges) {
    if (index >= first && index < first + created.length) return itemAt(created, index - first);
  }
  return undefined;
}

/** Records which server and event created an entry, unless that is already known. */
export function recordEntry(ghost: Ghost, entry: Entry, server: ServerId, event: EventId): void {
  const term = termGhost(ghost, entry.term) ?? addTerm(ghost, entry.term);
  if (createdAt(term, entry.index) !== undefined) return;
  let range = term.entryRanges.find(({ first, created }) => first + created.length === entry.index);
  if (range === undefined) term.entryRanges.push((range = { first: entry.index, created: emptyList() }));
  range.created = appendItem(range.created, { entry, server, event });
}

/**
 * Records an election. A server that forgets its term may lead it twice, and then its earlier acknowledgments still
 * count.
 */
export function beginLeadership(
  ghost: Ghost,
  { id: server, persistent: { currentTerm: term, log } }: Server,
  configuration: Configuration,
  electedBy: EventId,
): void {
  const earlierRecord = leaderGhost(ghost, server, term);
  if (earlierRecord !== undefined) {
    earlierRecord.log = log;
    earlierRecord.configuration = configuration;
    return;
  }
  const slotCount = ghost.verified.length;
  const { leaders } = termGhost(ghost, term) ?? addTerm(ghost, term);
  const [acked, seen] = [new Int32Array(slotCount), new Int32Array(slotCount)];
  leaders.push({ server, term, electedBy, log, acked, seen, configuration, committed: 0 });
}

/** Drops the committed prefix of a former leader's log, which the checks no longer need. */
export function endLeadership(ghost: Ghost, leader: LeaderGhost): void {
  const { log } = leader;
  const lastDroppedIndex = Math.min(ghost.ledger.length, lastIndex(log));
  if (lastDroppedIndex <= log.base.index) return;
  const entries = log.entries.slice(lastDroppedIndex - log.base.index, log.length);
  leader.log = {
    base: { index: lastDroppedIndex, term: termAt(log, lastDroppedIndex) },
    entries,
    length: entries.length,
  };
}

function reactivateTerm(ghost: Ghost, term: Term): TermGhost | null {
  const { items, length } = ghost.past;
  const past = items.slice(0, length);
  const position = past.findLastIndex((other) => other.term === term);
  if (position < 0) return null;
  const [pastTerm] = past.splice(position, 1);
  ghost.past = { items: past, length: past.length };
  const activeTerm = forkTerm(pastTerm!);
  widenTerm(activeTerm, ghost.durable.length);
  activateTerm(ghost, activeTerm);
  return activeTerm;
}

function activateTerm(ghost: Ghost, term: TermGhost): void {
  ghost.terms.push(term);
  if (ghost.terms.length > MAX_LIVE_TERMS) ghost.past = appendItem(ghost.past, ghost.terms.shift()!);
}
