/**
 * Figure 2 for three servers, written a second time and as small as can be: a server is one integer, and so is a message. It
 * shares no rule with `raft`. The tests want the same states of both, and the benchmark sets their speeds side by side.
 * Up to 7 terms and 2 entries; no entry on election, and a refusal costs one entry.
 */
import { FingerprintSet } from '../storage/fingerprint-set.ts';
import { mixHigh, mixLow } from '../shape.ts';

export interface PackedBounds {
  readonly term: number;
  readonly entries: number;
  readonly flights: number;
}

/** Three servers, then the messages in flight. */
export type Packed = readonly number[];

/** Where a field begins, times 8, plus its width. */
const field = (shift: number, width: number): number => shift * 8 + width;
const maskOf = (at: number): number => (1 << (at & 7)) - 1;
const get = (word: number, at: number): number => (word >> (at >> 3)) & maskOf(at);
export const put = (at: number, value: number): number => value << (at >> 3);
const set = (word: number, at: number, value: number): number => (word & ~put(at, maskOf(at))) | put(at, value);

// Of both. A log has three bits for the term of each entry; a message carries its entries at their places.
export const TERM = field(0, 3);
export const LOG = field(3, 6);
export const COMMIT = field(9, 2);
// Of a server. It names others by how far they stand to its right: 1 or 2. A vote for itself is 3.
export const VOTE = field(11, 2);
export const ROLE = field(13, 2);
export const nextOf = (peer: number): number => field(11 + 4 * peer, 2);
export const matchOf = (peer: number): number => field(13 + 4 * peer, 2);
// Of a message. INDEX and ITS_TERM: the last entry of a candidate, or the one before those that are sent.
export const KIND = field(11, 3);
export const FROM = field(14, 2);
export const TO = field(16, 2);
export const INDEX = field(18, 2);
export const ITS_TERM = field(20, 3);
export const MATCH = field(23, 2);

export const Role = { follower: 0, candidate: 1, leader: 2 } as const;
export const Kind = { ask: 1, yes: 2, no: 3, append: 4, stored: 5, mismatch: 6, oldTerm: 7 } as const;

const termAt = (word: number, index: number): number => (index === 0 ? 0 : (word >> (3 * index)) & 7);
const lengthOf = (word: number): number => (termAt(word, 2) ? 2 : termAt(word, 1) ? 1 : 0);
const asFollower = (server: number): number => server & (put(ROLE, 1) - 1);

function requestOf(server: number, from: number, peer: number): number {
  const leads = get(server, ROLE) === Role.leader;
  const index = leads ? get(server, nextOf(peer)) - 1 : lengthOf(server);
  const head =
    get(server, TERM) |
    put(FROM, from) |
    put(TO, (from + peer) % 3) |
    put(INDEX, index) |
    put(ITS_TERM, termAt(server, index));
  if (!leads) return head | put(KIND, Kind.ask);
  const entries = (get(server, LOG) >> (3 * index)) << (3 * index);
  return head | put(KIND, Kind.append) | put(LOG, entries) | put(COMMIT, get(server, COMMIT));
}

/** Changes the receiver in `state`, and returns its answer; 0 for none. */
function receive(state: number[], message: number): number {
  const [from, to, term, kind] = [get(message, FROM), get(message, TO), get(message, TERM), get(message, KIND)];
  const peer = (from - to + 3) % 3;
  const index = get(message, INDEX);
  if (term > get(state[to]!, TERM)) state[to] = set(set(asFollower(state[to]!), TERM, term), VOTE, 0);
  const server = state[to]!;
  const isOld = term < get(server, TERM);
  const answer = get(server, TERM) | put(FROM, to) | put(TO, from);
  if (kind === Kind.ask) {
    const isBehind = get(message, ITS_TERM) * 4 + index < termAt(server, lengthOf(server)) * 4 + lengthOf(server);
    if (isOld || isBehind || (get(server, VOTE) || peer) !== peer) return answer | put(KIND, Kind.no);
    state[to] = set(server, VOTE, peer);
    return answer | put(KIND, Kind.yes);
  }
  if (kind === Kind.append) {
    if (isOld) return answer | put(INDEX, index) | put(KIND, Kind.oldTerm);
    const fits = termAt(server, index) === get(message, ITS_TERM);
    const verified = Math.max(index, lengthOf(message));
    state[to] = asFollower(fits ? appended(server, message, verified) : server);
    return (
      answer | put(INDEX, index) | (fits ? put(KIND, Kind.stored) | put(MATCH, verified) : put(KIND, Kind.mismatch))
    );
  }
  if (!isOld) state[to] = answered(server, message, peer);
  return 0;
}

function appended(server: number, message: number, verified: number): number {
  for (let index = get(message, INDEX) + 1; index <= verified; index++) {
    const term = termAt(message, index);
    if (termAt(server, index) !== term) server = set(server, LOG, index === 1 ? term : termAt(server, 1) | (term << 3));
  }
  return set(server, COMMIT, Math.max(get(server, COMMIT), Math.min(get(message, COMMIT), verified)));
}

/** Of three servers, one other makes a majority. */
function answered(server: number, message: number, peer: number): number {
  const kind = get(message, KIND);
  if (kind === Kind.yes && get(server, ROLE) === Role.candidate) {
    return set(server, ROLE, Role.leader) | put(nextOf(1), lengthOf(server) + 1) | put(nextOf(2), lengthOf(server) + 1);
  }
  if (kind < Kind.stored || get(server, ROLE) !== Role.leader) return server;
  const match = Math.max(get(server, matchOf(peer)), get(message, MATCH));
  if (kind !== Kind.stored) {
    const back = get(server, nextOf(peer)) - 1;
    return get(message, INDEX) === back ? set(server, nextOf(peer), Math.max(match + 1, back)) : server;
  }
  const commits = match > get(server, COMMIT) && termAt(server, match) === get(server, TERM);
  return set(set(commits ? set(server, COMMIT, match) : server, matchOf(peer), match), nextOf(peer), match + 1);
}

function eachNext(state: Packed, bounds: PackedBounds, visit: (next: Packed) => void): void {
  const delay = (now: Packed, message: number) => {
    if (now.length < 3 + bounds.flights && !now.includes(message, 3)) visit([...now, message]);
  };
  const deliver = (next: number[], message: number) => {
    const answer = receive(next, message);
    visit(next);
    if (answer === 0) return;
    delay(next, answer);
    receive(next, answer);
    visit(next);
  };
  for (let i = 0; i < 3; i++) {
    const server = state[i]!;
    const [term, role, length] = [get(server, TERM), get(server, ROLE), lengthOf(server)];
    visit(state.with(i, set(asFollower(server), COMMIT, 0)));
    if (role !== Role.leader && term < bounds.term)
      visit(state.with(i, set(set(server + 1, VOTE, 3), ROLE, Role.candidate)));
    if (role === Role.leader && length < bounds.entries) visit(state.with(i, server | put(LOG, term << (3 * length))));
    for (let peer = 1; peer < 3 && role !== Role.follower; peer++) {
      deliver(state.slice(), requestOf(server, i, peer));
      delay(state, requestOf(server, i, peer));
    }
  }
  for (let place = 3; place < state.length; place++) {
    visit(state.toSpliced(place, 1));
    deliver(state.toSpliced(place, 1), state[place]!);
    deliver(state.slice(), state[place]!);
  }
}

/** Of the six ways to name the servers, the one that gives the least numbers. */
export function canonical(state: Packed): Packed {
  let least: Packed | null = null;
  for (let naming = 0; naming < 6; naming++) {
    const mirrors = naming >= 3;
    const nameOf = (i: number) => (naming + (mirrors ? -i : i)) % 3;
    const renamed = [0, 0, 0];
    for (let i = 0; i < 3; i++) renamed[nameOf(i)] = mirrors ? mirrored(state[i]!) : state[i]!;
    if (least !== null && renamed[0]! > least[0]!) continue;
    if (state.length > 3) {
      const flights = state
        .slice(3)
        .map((one) => set(set(one, FROM, nameOf(get(one, FROM))), TO, nameOf(get(one, TO))));
      renamed.push(...flights.sort((a, b) => a - b));
    }
    if (least === null || isLess(renamed, least)) least = renamed;
  }
  return least!;
}

function isLess(a: Packed, b: Packed): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return a[i]! < b[i]!;
  return false;
}

const [RIGHT, LEFT] = [field(15, 4), field(19, 4)];

function mirrored(server: number): number {
  const vote = get(server, VOTE);
  const swapped = set(set(server, RIGHT, get(server, LEFT)), LEFT, get(server, RIGHT));
  return vote === 1 || vote === 2 ? set(swapped, VOTE, 3 - vote) : swapped;
}

/** Every state that three new servers can come to, with any number of crashes. */
export function referenceStates(bounds: PackedBounds): readonly Packed[] {
  const states: Packed[] = [];
  const seen = new FingerprintSet();
  const visit = (next: Packed) => {
    const state = canonical(next);
    if (seen.add(state.reduce(mixLow, 1), state.reduce(mixHigh, 1))) states.push(state);
  };
  visit([0, 0, 0]);
  for (const state of states) eachNext(state, bounds, visit);
  return states;
}
