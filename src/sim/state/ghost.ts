/**
 * What no server can see: who led each term, which entries were ever created, which are truly committed, what was
 * applied first. The checks compare the servers with it. Lists are tail-shared, so a fork copies a few small arrays.
 */
import { type Entry, type Log, lastIndex, termAt } from '../../raft/core/log.ts';
import type { Configuration, Index, Persistent, Server, ServerId, Term } from '../../raft/core/types.ts';
import { appendItem, itemAt, emptyList, type AppendOnlyList } from '../util/append-only-list.ts';
import type { EventId } from './types.ts';

export interface Ghost {
  /** The terms that something may still happen to; changed in place, hence copied by a fork. */
  terms: TermGhost[];
  /** The others. One of them that comes back to life is taken out again. */
  past: AppendOnlyList<TermGhost>;
  highestTerm: Term;
  /** Row i - 1: the entry that is truly committed at index i. Never overwritten. */
  ledger: AppendOnlyList<CommittedRecord>;
  /** Position i - 1: what was applied first at index i, and where. */
  applied: AppendOnlyList<Application>;
  /** By server: its log equals the ledger up to here, and perhaps further. */
  verified: Int32Array;
  /** By server: what its disk held after the last event. */
  readonly durable: (Persistent | null)[];
  /** During an event: the server as it was when it was last looked at; null before that. */
  watched: Server | null;
  /** Filled during an event, emptied at its end: acknowledgements, each as a leader, its term and a matchIndex. */
  acknowledgements: number[];
  /** Likewise: entries applied. */
  applications: Applied[];
}

export interface TermGhost {
  readonly term: Term;
  /** Nobody while its entries were there from the start of the run; more than one when Election Safety has fallen. */
  readonly leaders: LeaderGhost[];
  /** Each (index, term) once. Several stretches only where leaders of one term began at different indices. */
  readonly stretches: EntryRange[];
}

/** One leader of one term. Copies count for the leader to which they were acknowledged, and for no other. */
export interface LeaderGhost {
  readonly server: ServerId;
  readonly term: Term;
  readonly electedBy: EventId;
  /** Its log, as it was when it was elected and with all it appended since; the ledger stands for the rest. */
  log: Log;
  /** By server: the last entry of the leader's own that it has on disk and has acknowledged to it in its term. */
  acked: Int32Array;
  /** By server: how far its acknowledgements have been looked at. */
  seen: Int32Array;
  /** Who decides for this leader: what it goes by, as of its last event. */
  configuration: Configuration;
  /** The last entry of its own that is truly committed. */
  committed: Index;
}

/** Entries of one term from index `first` on, without a gap. */
interface EntryRange {
  readonly first: Index;
  created: AppendOnlyList<Created>;
}

interface Created {
  readonly entry: Entry;
  readonly server: ServerId;
  readonly event: EventId;
}

export interface CommittedRecord {
  readonly entry: Entry;
  /** The term of the leader whose acknowledgements did it; of the server that claimed it. */
  readonly committedIn: Term;
  readonly event: EventId;
  /** Not truly committed: a server took it for committed, and may have told a client so. */
  readonly claimed: boolean;
}

interface Applied {
  readonly entry: Entry;
  /** The hash of the state machine after it: a snapshot that ends there must have the same. */
  readonly content: number;
  /** The next index in order. */
  readonly expected: Index;
}
interface Application extends Omit<Applied, 'expected'> {
  readonly server: ServerId;
  readonly event: EventId;
}

/** More terms than this at once can only happen under a broken rule or a very patient user. */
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
    watched: null,
    acknowledgements: [],
    applications: [],
  };
}

/** One more server. What it acknowledges counts like all else, once it is a member. */
export function addServerToGhost(ghost: Ghost): void {
  ghost.durable.push(null);
  ghost.verified = widened(ghost.verified, ghost.durable.length);
  for (const term of ghost.terms) widenTerm(term, ghost.durable.length);
}

function widenTerm({ leaders }: TermGhost, length: number): void {
  for (const leader of leaders) {
    leader.acked = widened(leader.acked, length);
    leader.seen = widened(leader.seen, length);
  }
}

function widened(slots: Int32Array, length: number): Int32Array {
  if (slots.length === length) return slots;
  const wider = new Int32Array(length);
  wider.set(slots);
  return wider;
}

export function forkGhost(ghost: Ghost): Ghost {
  return {
    ...ghost,
    terms: ghost.terms.map(forkTerm),
    verified: ghost.verified.slice(),
    durable: ghost.durable.slice(),
    watched: null,
    acknowledgements: [],
    applications: [],
  };
}

const forkTerm = ({ term, leaders, stretches }: TermGhost): TermGhost => ({
  term,
  leaders: leaders.map((leader) => ({ ...leader, acked: leader.acked.slice(), seen: leader.seen.slice() })),
  stretches: stretches.map((stretch) => ({ ...stretch })),
});

/** The record of `term`, to read and to change; null while there is none. The newest terms are found first. */
export function termGhost(ghost: Ghost, term: Term): TermGhost | null {
  const { terms } = ghost;
  for (let i = terms.length - 1; i >= 0; i--) if (terms[i]!.term === term) return terms[i]!;
  return term > ghost.highestTerm ? null : reactivateTerm(ghost, term);
}

function addTerm(ghost: Ghost, term: Term): TermGhost {
  const added: TermGhost = { term, leaders: [], stretches: [] };
  ghost.highestTerm = Math.max(ghost.highestTerm, term);
  activateTerm(ghost, added);
  return added;
}

/** Every term that has a record, in no particular order. */
export function* allTerms({ terms, past }: Ghost): Generator<TermGhost> {
  yield* terms;
  for (let i = past.length - 1; i >= 0; i--) yield past.items[i]!;
}

/** The record of `server` as leader of `term`; undefined when it never was. */
export function leaderGhost(ghost: Ghost, server: ServerId, term: Term): LeaderGhost | undefined {
  return termGhost(ghost, term)?.leaders.find((leader) => leader.server === server);
}

/** Every leader of every term, in no particular order. */
export function* allLeaders(ghost: Ghost): Generator<LeaderGhost> {
  for (const { leaders } of allTerms(ghost)) yield* leaders;
}

/** The entry that was created at `index` in a term, with its maker and its event. */
export function createdAt({ stretches }: TermGhost, index: Index): Created | undefined {
  for (const { first, created } of stretches) {
    if (index >= first && index < first + created.length) return itemAt(created, index - first);
  }
  return undefined;
}

/** Remembers who brought an entry into the world, unless that is known. */
export function recordEntry(ghost: Ghost, entry: Entry, server: ServerId, event: EventId): void {
  const term = termGhost(ghost, entry.term) ?? addTerm(ghost, entry.term);
  if (createdAt(term, entry.index) !== undefined) return;
  let stretch = term.stretches.find(({ first, created }) => first + created.length === entry.index);
  if (stretch === undefined) term.stretches.push((stretch = { first: entry.index, created: emptyList() }));
  stretch.created = appendItem(stretch.created, { entry, server, event });
}

/** A server that forgets its term may lead it twice: what was acknowledged to it before still counts. */
export function beginLeadership(
  ghost: Ghost,
  { id: server, persistent: { currentTerm: term, log } }: Server,
  configuration: Configuration,
  electedBy: EventId,
): void {
  const former = leaderGhost(ghost, server, term);
  if (former !== undefined) {
    former.log = log;
    former.configuration = configuration;
    return;
  }
  const servers = ghost.verified.length;
  const { leaders } = termGhost(ghost, term) ?? addTerm(ghost, term);
  const [acked, seen] = [new Int32Array(servers), new Int32Array(servers)];
  leaders.push({ server, term, electedBy, log, acked, seen, configuration, committed: 0 });
}

/** A leader that leads no more: of its log only what the ledger does not hold can still matter. */
export function endLeadership(ghost: Ghost, leader: LeaderGhost): void {
  const { log } = leader;
  const from = Math.min(ghost.ledger.length, lastIndex(log));
  if (from <= log.base.index) return;
  const entries = log.entries.slice(from - log.base.index, log.length);
  leader.log = { base: { index: from, term: termAt(log, from) }, entries, length: entries.length };
}

function reactivateTerm(ghost: Ghost, term: Term): TermGhost | null {
  const { items, length } = ghost.past;
  const past = items.slice(0, length);
  const position = past.findLastIndex((other) => other.term === term);
  if (position < 0) return null;
  const [found] = past.splice(position, 1);
  ghost.past = { items: past, length: past.length };
  const revived = forkTerm(found!);
  widenTerm(revived, ghost.durable.length);
  activateTerm(ghost, revived);
  return revived;
}

function activateTerm(ghost: Ghost, term: TermGhost): void {
  ghost.terms.push(term);
  if (ghost.terms.length > MAX_LIVE_TERMS) ghost.past = appendItem(ghost.past, ghost.terms.shift()!);
}
