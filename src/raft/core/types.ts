/**
 * The vocabulary of the paper. State and message fields carry the names of Figure 2 letter for letter, actions
 * those of the TLA+ specification. Every value is immutable and of fixed shape: one value serves as a frame on the
 * screen, a checkpoint, a fork point and a state of the explorer.
 */
import type { Entry, Log, Snapshot } from './log.ts';
import type { Rules } from './rules.ts';
import type { Fired } from './reports.ts';
import type { Message } from './messages.ts';

/** Servers are numbered from 1. 0 (`NOBODY`) stands where Figure 2 writes null. */
export type ServerId = number;
export const NOBODY: ServerId = 0;

/** Logical clock of §5.1: starts at 0, only grows, is compared and nothing else (TM-4); a term may have no leader. */
export type Term = number;

/** Position in the log, 1-based; 0 means "before the first entry". */
export type Index = number;

/** Disk writes of one server are numbered from 1 in the order of issue; 0 means "none". */
export type WriteId = number;

/** Who belongs to the cluster, each list in ascending order (§6, diss. §4). */
export interface Configuration {
  /** Their votes and copies count. */
  readonly voters: readonly ServerId[];
  /** JC-1: the old members, while old and new ones must both agree; nobody else. */
  readonly outgoing: readonly ServerId[];
  /** LN-1: they are sent all entries, and count for nothing. */
  readonly learners: readonly ServerId[];
}

/** Identity of a client's request, chosen by the client; unique within a run. */
export type RequestId = number;

/** What survives a crash (Figure 2, "Persistent state on all servers"). */
export interface Persistent {
  readonly currentTerm: Term;
  readonly votedFor: ServerId;
  readonly log: Log;
}

/** What a crash takes with it (Figure 2, "Volatile state"), the role included (PS-4). */
export interface Volatile {
  readonly commitIndex: Index;
  readonly lastApplied: Index;
  /** Who led `currentTerm` when last heard of; NOBODY while unknown (EL-8). Used for redirects only (AE-9). */
  readonly leaderId: ServerId;
  readonly role: Role;
  readonly writes: Writes;
  /** Reads that cannot be answered yet, oldest first; undefined while there are none. */
  readonly reads?: readonly WaitingRead[] | undefined;
}

/**
 * How a read gets by without an entry (diss. §6.4). `any` and `leader` are answered at once from the server's own state,
 * by any server or by one that thinks it leads: both can be stale. `follower` is ReadIndex on behalf of any server.
 */
export type ReadMode = 'any' | 'leader' | 'readIndex' | 'lease' | 'follower';

export interface WaitingRead {
  readonly request: RequestId;
  /** RI-5: the follower that wants the readIndex; NOBODY where a client of this server wants the answer. */
  readonly follower: ServerId;
  /** A commit in the leader's term (RI-1), a majority (RI-3), the leader's readIndex (RI-5), or entries (RI-4, RI-6). */
  readonly waitsFor: 'commit' | 'round' | 'leader' | 'apply';
  /** The answer must reflect the log at least up to here. */
  readonly readIndex: Index;
  /** The round that a majority must answer; 0 while it has none. */
  readonly round: number;
}

/** Which disk writes are under way. A disk completes its writes in order. */
export interface Writes {
  /** Last write issued. */
  readonly issued: WriteId;
  /** Last write known to be durable. */
  readonly written: WriteId;
  /** Write that carries currentTerm and votedFor as they are now. */
  readonly term: WriteId;
  /** Write that carries the log as it is now. */
  readonly log: WriteId;
}

/** One at a time (RO-3), with what belongs to it alone. */
export type Role = Follower | PreCandidate | Candidate | Leader;
export interface Follower {
  readonly name: 'follower';
  /** The leader was heard within a minimum election timeout. Kept while PV-2 or CQ-3 ask for it. */
  readonly hearsLeader?: boolean;
  /** SN-5: a snapshot of which some parts have arrived. */
  readonly receiving?: Receiving | null;
}
/** PV-1: asks whether it would be elected before it begins a term. */
export interface PreCandidate {
  readonly name: 'preCandidate';
  /** As a candidate's. */
  readonly votes: readonly number[];
}
export interface Candidate {
  readonly name: 'candidate';
  /** By server id (slot 0 unused): 0 no answer yet, 1 granted, 2 refused. */
  readonly votes: readonly number[];
}
export interface Leader {
  readonly name: 'leader';
  /** By server id (slot 0 unused). */
  readonly nextIndex: readonly Index[];
  /** By server id (slot 0 unused). The leader's own slot holds what its own disk holds (PS-3). */
  readonly matchIndex: readonly Index[];
  /**
   * By server id: the highest index sent since the last mismatch or heartbeat. It keeps an answer from setting off
   * once more what is on its way already.
   */
  readonly sentIndex: readonly Index[];
  /** Client requests waiting for their entry to be applied, in the order of their index (LR-2). */
  readonly pending: readonly PendingRequest[];
  /** What a leader keeps beyond Figure 2: `NO_EXTRAS` at all that have nothing to keep. */
  readonly extras: LeaderExtras;
}
export type RoleName = Role['name'];

export interface LeaderExtras {
  /** CQ-2: who has answered since the last check; others than the leader itself. */
  readonly heard: readonly ServerId[];
  /** LT-1: who is to lead next; NOBODY while no transfer is under way. */
  readonly transferee: ServerId;
  /** SN-5: the snapshots that go out in parts, at most one to each server. */
  readonly sending: readonly Sending[];
  /** MC-6: who the members are to be, one change after the other; the first is under way. */
  readonly changes: readonly Configuration[];
  /** MC-7: future voters that are not level yet; null while nobody has to catch up. */
  readonly catchUp: CatchUp | null;
  /** Absent until a read or a lease needs them. */
  readonly rounds?: Rounds;
  /** LT-5: it has told another server to take over. */
  readonly hasHandedOver?: true;
}

/** RI-3, LL-1: a leader numbers its heartbeats, so that an answer shows how lately it was still followed. */
export interface Rounds {
  /** The last round begun, counted from 1 in each term. */
  readonly round: number;
  /** By server id: the last round that each has answered. */
  readonly answered: readonly number[];
  /** How long the lease will last once a majority has answered each of these rounds, oldest first. */
  readonly renewals: readonly { readonly round: number; readonly until: number }[];
  /** When the lease ends by the leader's own clock; 0 without one. */
  readonly leaseUntil: number;
}

/** A server's own clock, in any unit. Only leases look at it. */
export interface Clock {
  /** Not below 0, and it never goes back. */
  readonly now: number;
  /** LL-1: the shortest election timeout, divided by how much faster another server's clock may run. */
  readonly leaseDuration: number;
}

/** MC-7: a round lasts until its servers hold what the leader held when it began. */
export interface CatchUp {
  readonly servers: readonly ServerId[];
  /** Counted from 1. */
  readonly round: number;
  /** The leader's last entry when the round began. */
  readonly upTo: Index;
  /** The round has taken longer than a minimum election timeout. */
  readonly isSlow: boolean;
  /** By server id: each server's progress when the round's timer was last set. */
  readonly progress: readonly number[];
  /** The servers that had not finished the round at that time. */
  readonly lagging: readonly ServerId[];
  /** They have caught up; the change waits for the log alone (MC-4, MC-5). */
  readonly isLevel: boolean;
}

export interface Sending {
  readonly to: ServerId;
  readonly snapshot: Snapshot;
  /** Where the part that is on its way begins; all before it has arrived. */
  readonly offset: number;
  /** How long a part is; the last may be shorter. */
  readonly size: number;
}

export interface Receiving {
  readonly lastIncludedIndex: Index;
  readonly lastIncludedTerm: Term;
  /** All parts so far, in order. */
  readonly data: string;
}

export interface PendingRequest {
  readonly index: Index;
  readonly request: RequestId;
}

export interface Server {
  readonly id: ServerId;
  readonly persistent: Persistent;
  readonly volatile: Volatile;
}

/**
 * Timers a server may run. The core names the kind; the simulator draws the duration (EL-2) and knows time (EL-7). A
 * leader's election timer says when to check its quorum (CQ-1) and when to give up a transfer (LT-4). `silence` lasts a
 * minimum election timeout: at a follower since the last word from its leader (PV-2, CQ-3), at a leader since a round of
 * catching up began (MC-7).
 */
export type TimerKind = 'election' | 'heartbeat' | 'silence';

/** Everything that can happen to a server. */
export type Input =
  | { readonly type: 'message'; readonly from: ServerId; readonly message: Message }
  | { readonly type: 'timeout'; readonly timer: TimerKind }
  | { readonly type: 'clientRequest'; readonly request: RequestId; readonly command: Command }
  /** A client wants to read without an entry. `seen`: the highest index that an answer has shown it (RI-6). */
  | { readonly type: 'read'; readonly request: RequestId; readonly way: ReadMode; readonly seen?: Index }
  /** The state machine gives what it was after entry `index`, for the entries up to there to be dropped (SN-1). */
  | { readonly type: 'compact'; readonly index: Index; readonly data: string }
  /** The leader is to hand over to server `to` (LT-1). */
  | { readonly type: 'transfer'; readonly to: ServerId }
  /** MC-6: the leader is to make these the members. Through both majorities where more than one voter changes (JC-1). */
  | { readonly type: 'changeMembers'; readonly voters: readonly ServerId[]; readonly learners: readonly ServerId[] }
  /** The disk reports that `write` and all before it are durable; the log was `lastIndex` long when it was issued. */
  | { readonly type: 'written'; readonly write: WriteId; readonly lastIndex: Index }
  /** The process starts with what the disk holds, for the first time or again; `server.persistent` must be that copy. */
  | { readonly type: 'start' | 'restart' };

/** What a server asks of its environment. `after`: the write that must be durable first (PS-1, PS-3, RV-4), 0: none. */
export type Effect =
  | { readonly type: 'send'; readonly to: ServerId; readonly message: Message; readonly after: WriteId }
  | { readonly type: 'setTimer'; readonly timer: TimerKind }
  | { readonly type: 'clearTimer'; readonly timer: TimerKind }
  | { readonly type: 'persist'; readonly write: WriteId; readonly persistent: Persistent; readonly lastIndex: Index }
  | { readonly type: 'apply'; readonly index: Index; readonly entry: Entry }
  /** The state machine is to become what the snapshot says (SN-8), whatever it was before. */
  | { readonly type: 'restore'; readonly snapshot: Snapshot }
  | { readonly type: 'answer'; readonly request: RequestId; readonly answer: Answer; readonly after: WriteId };

/** What a client is told. `unknown`: the leader stepped down before the entry was applied; it may still commit (trap 28). */
export type Answer =
  | { readonly status: 'applied'; readonly index: Index }
  /** The state machine may be read now. It has applied the log up to `index`. */
  | { readonly status: 'read'; readonly index: Index }
  | { readonly status: 'notLeader'; readonly leaderId: ServerId }
  | { readonly status: 'unknown' };

/** A client's command is opaque to Raft: it is stored, replicated, applied. Values that travel are plain data. */
export type Command = Readonly<Record<string, string | number>>;

export interface Options {
  /** The initial configuration, in ascending order; it lies outside the log at position 0. */
  readonly voters: readonly ServerId[];
  /** EL-6: a new leader appends a no-op of its term. */
  readonly noop: boolean;
  /** LR-6: a refusal tells the conflicting term and its first index. */
  readonly fastBacktrack: boolean;
  /** Upper bound on the entries of one AppendEntries. */
  readonly maxEntries: number;
  /** PV-1: a server begins a term only after a majority has said that it would vote for it. Off unless said. */
  readonly preVote?: boolean;
  /** CQ-1: a leader that no majority answers steps down. Off unless said. */
  readonly checkQuorum?: boolean;
  /** CQ-3: who hears a leader ignores other candidates. Off unless said. */
  readonly stickiness?: boolean;
  /** A change of members is in force once it is applied, as in etcd, and not when it is in the log. Off unless said. */
  readonly membersAtApply?: boolean;
  /** LL-1: answered heartbeats give a leader a lease. It needs `stickiness`, and a clock at each step. Off unless said. */
  readonly leases?: boolean;
  /** SN-5: a snapshot travels in so many parts; 4 unless said. */
  readonly snapshotParts?: number;
  /** Every decision of the protocol, each replaceable by itself. */
  readonly rules: Rules;
}

/** What one input did: the new state, what it asks for, and the rules that acted or refused. */
export interface Step {
  readonly server: Server;
  readonly effects: readonly Effect[];
  readonly fired: readonly Fired[];
}
