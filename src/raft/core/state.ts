/**
 * Constructors for a server's state. Each kind of object is created in one place with a fixed field order, so the
 * JavaScript engine sees a single shape and a step costs only a few small allocations.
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

/** A follower in basic Raft has no state of its own, so all such followers share this object. */
export const FOLLOWER: Follower = { name: 'follower' };

/**
 * `hearsLeader` says whether a leader was heard from within the minimum election timeout. `receiving` is a partly
 * received snapshot.
 */
export function createFollowerRole(hearsLeader: boolean, receiving: Receiving | null): Follower {
  return hearsLeader || receiving !== null ? { name: 'follower', hearsLeader, receiving } : FOLLOWER;
}

/**
 * A leader's extras are its state beyond Figure 2: the servers that it has `heard` from since its last quorum check,
 * the transfer target, the snapshots that it is `sending`, the requested membership `changes`, and the catch-up of new
 * servers. In basic Raft, they are all empty.
 */
export const NO_EXTRAS: LeaderExtras = { heard: [], transferee: NOBODY, sending: [], changes: [], catchUp: null };

/** Returns the extras with `changed` applied, reusing `NO_EXTRAS` if the result is empty. */
export function mergeExtras(extras: LeaderExtras, changed: Partial<LeaderExtras>): LeaderExtras {
  const mergedExtras = { ...extras, ...changed };
  // `hasHandedOver` is set once the leader has sent TimeoutNow.
  return usesNoExtensions(mergedExtras) && mergedExtras.hasHandedOver === undefined ? NO_EXTRAS : mergedExtras;
}

/** Whether the leader is not using any extension beyond Figure 2 right now. */
export function usesNoExtensions({ heard, transferee, sending, changes, catchUp, rounds }: LeaderExtras): boolean {
  const areEmpty = heard.length === 0 && sending.length === 0 && changes.length === 0;
  return areEmpty && transferee === NOBODY && catchUp === null && rounds === undefined;
}

export function createServerState(id: ServerId, persistent: Persistent, volatile: Volatile): Server {
  return { id, persistent, volatile };
}

export function createPersistentState(currentTerm: Term, votedFor: ServerId, log: Log): Persistent {
  return { currentTerm, votedFor, log };
}

export function createVolatileState(
  commitIndex: Index,
  lastApplied: Index,
  leaderId: ServerId,
  role: Role,
  writes: Writes,
  reads?: readonly WaitingRead[],
): Volatile {
  return { commitIndex, lastApplied, leaderId, role, writes, reads };
}

/** The ids of the last disk write issued, the last one finished, and those that hold the current term and log. */
export function createWriteProgress(issued: WriteId, written: WriteId, term: WriteId, log: WriteId): Writes {
  return { issued, written, term, log };
}

export function createPreCandidateRole(votes: readonly number[]): PreCandidate {
  return { name: 'preCandidate', votes };
}

export function createCandidateRole(votes: readonly number[]): Candidate {
  return { name: 'candidate', votes };
}

export function createLeaderRole(
  nextIndex: readonly Index[],
  matchIndex: readonly Index[],
  sentIndex: readonly Index[],
  pending: readonly PendingRequest[],
  extras: LeaderExtras = NO_EXTRAS,
): Leader {
  return { name: 'leader', nextIndex, matchIndex, sentIndex, pending, extras };
}

/** Tolerates leader states from older versions of the package, which have no `extras` field. */
export const leaderExtrasOf = ({ extras }: Leader): LeaderExtras => extras ?? NO_EXTRAS;

/** Returns the leader with some of its extras changed. */
export const withExtras = (leader: Leader, changed: Partial<LeaderExtras>): Leader =>
  createLeaderRole(
    leader.nextIndex,
    leader.matchIndex,
    leader.sentIndex,
    leader.pending,
    mergeExtras(leaderExtrasOf(leader), changed),
  );

/** The persistent state on first boot (Figure 2): term 0, no vote and an empty log. */
export const initialPersistentState = (): Persistent => createPersistentState(0, NOBODY, emptyLog());

/**
 * PS-4: the volatile state after a start or restart. Entries covered by the snapshot count as committed and applied.
 */
export const initialVolatileState = (log: Log, writes: Writes): Volatile =>
  createVolatileState(log.base.index, log.base.index, NOBODY, FOLLOWER, writes);

/** Returns a per-server array with one slot changed, or the same array if the slot already has that value. */
export function withServerValue(slots: readonly number[], slot: number, value: number): readonly number[] {
  if (slots[slot] === value) return slots;
  const copy = slots.slice();
  copy[slot] = value;
  return copy;
}

/** Sets the slots of the given servers to `value`, growing the array for new servers. */
export function withServerValues(
  slots: readonly number[],
  servers: readonly ServerId[],
  value: number,
): readonly number[] {
  const updatedSlots = slots.slice();
  for (const server of servers) {
    while (updatedSlots.length < server) updatedSlots.push(0);
    updatedSlots[server] = value;
  }
  return updatedSlots;
}

/** Returns an array filled with `value` and indexed by server id. `servers` must be sorted. Slot 0 is unused. */
export function perServerArray(servers: readonly ServerId[], value: number): number[] {
  const slots: number[] = [];
  for (let id = 0; id <= servers[servers.length - 1]!; id++) slots.push(value);
  return slots;
}
