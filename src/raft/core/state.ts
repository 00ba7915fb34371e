/**
 * The makers of a server's state. Each kind of object is made in one place only, with its fields in one order: the
 * engine then sees one shape everywhere, and a step costs a few small allocations.
 */
import { emptyLog, type Log } from './log.ts';
import {
  type Candidate,
  type Follower,
  type Index,
  type Leader,
  type LeaderExtras,
  NOBODY,
  type PendingRequest,
  type Persistent,
  type PreCandidate,
  type Receiving,
  type Role,
  type Server,
  type ServerId,
  type Term,
  type Volatile,
  type WaitingRead,
  type WriteId,
  type Writes,
} from './types.ts';

/** A follower of Figure 2: it holds nothing of its own. */
export const FOLLOWER: Follower = { name: 'follower' };

export function followerOf(hearsLeader: boolean, receiving: Receiving | null): Follower {
  return hearsLeader || receiving !== null ? { name: 'follower', hearsLeader, receiving } : FOLLOWER;
}

/** A leader of Figure 2 keeps nothing more. */
export const NO_EXTRAS: LeaderExtras = { heard: [], transferee: NOBODY, sending: [], changes: [], catchUp: null };

/** The extras with some of them changed. */
export function extrasWith(extras: LeaderExtras, changed: Partial<LeaderExtras>): LeaderExtras {
  const now = { ...extras, ...changed };
  return isIdle(now) && now.hasHandedOver === undefined ? NO_EXTRAS : now;
}

/** Whether a leader does nothing beyond Figure 2 at present. */
export function isIdle({ heard, transferee, sending, changes, catchUp, rounds }: LeaderExtras): boolean {
  const areEmpty = heard.length === 0 && sending.length === 0 && changes.length === 0;
  return areEmpty && transferee === NOBODY && catchUp === null && rounds === undefined;
}

export function serverOf(id: ServerId, persistent: Persistent, volatile: Volatile): Server {
  return { id, persistent, volatile };
}

export function persistentOf(currentTerm: Term, votedFor: ServerId, log: Log): Persistent {
  return { currentTerm, votedFor, log };
}

export function volatileOf(
  commitIndex: Index,
  lastApplied: Index,
  leaderId: ServerId,
  role: Role,
  writes: Writes,
  reads?: readonly WaitingRead[],
): Volatile {
  return { commitIndex, lastApplied, leaderId, role, writes, reads };
}

export function writesOf(issued: WriteId, written: WriteId, term: WriteId, log: WriteId): Writes {
  return { issued, written, term, log };
}

export function preCandidateOf(votes: readonly number[]): PreCandidate {
  return { name: 'preCandidate', votes };
}

export function candidateOf(votes: readonly number[]): Candidate {
  return { name: 'candidate', votes };
}

export function leaderRoleOf(
  nextIndex: readonly Index[],
  matchIndex: readonly Index[],
  sentIndex: readonly Index[],
  pending: readonly PendingRequest[],
  extras: LeaderExtras = NO_EXTRAS,
): Leader {
  return { name: 'leader', nextIndex, matchIndex, sentIndex, pending, extras };
}

/** A leader that was written down before leaders kept extras has none. */
export const extrasIn = ({ extras }: Leader): LeaderExtras => extras ?? NO_EXTRAS;

/** The same leader with some of its extras changed. */
export const withExtras = (leader: Leader, changed: Partial<LeaderExtras>): Leader =>
  leaderRoleOf(
    leader.nextIndex,
    leader.matchIndex,
    leader.sentIndex,
    leader.pending,
    extrasWith(extrasIn(leader), changed),
  );

/** Figure 2 at first boot: term 0, no vote, empty log. */
export const freshPersistent = (): Persistent => persistentOf(0, NOBODY, emptyLog());

/** PS-4: what a server knows beyond its disk when it starts. What the log's base covers is committed and applied. */
export const freshVolatile = (log: Log, writes: Writes): Volatile =>
  volatileOf(log.base.index, log.base.index, NOBODY, FOLLOWER, writes);

/** The slots with one changed: the same ones if it holds that value already. */
export function withSlot(slots: readonly number[], slot: number, value: number): readonly number[] {
  if (slots[slot] === value) return slots;
  const copy = slots.slice();
  copy[slot] = value;
  return copy;
}

/** The slots with the same value for each of these servers, which may be new. */
export function withSlots(slots: readonly number[], servers: readonly ServerId[], value: number): readonly number[] {
  const changed = slots.slice();
  for (const server of servers) {
    while (changed.length < server) changed.push(0);
    changed[server] = value;
  }
  return changed;
}

/** One number for every server id up to the highest of these; slot 0 is unused. */
export function slotsFor(servers: readonly ServerId[], value: number): number[] {
  const slots: number[] = [];
  for (let id = 0; id <= servers[servers.length - 1]!; id++) slots.push(value);
  return slots;
}
