/**
 * The protocol's types. State and message fields have the same names as in Figure 2. Every value is immutable and has a
 * fixed shape, so the same object can be displayed, checkpointed, forked and used as a model checker state.
 */
import type { Entry, Log, Snapshot } from './log.ts';
import type { Rules } from './rules.ts';
import type { Fired } from './reports.ts';
import type { Message } from './messages.ts';

/** Servers are numbered from 1. 0 (`NOBODY`) is used where Figure 2 has null. */
export type ServerId = number;
export const NOBODY: ServerId = 0;

/** The logical clock of §5.1. Terms start at 0, only increase, and are unrelated to real time (TM-4). */
export type Term = number;

/** Position in the log, 1-based; 0 means "before the first entry". */
export type Index = number;

/** Each server numbers its disk writes from 1 in the order it issues them. 0 means "none". */
export type WriteId = number;

/** The members of the cluster (§6, diss. §4). Each list is in ascending order. */
export interface Configuration {
  /** The servers whose votes and replicas count. During joint consensus, these are the voters of C_new. */
  readonly voters: readonly ServerId[];
  /** JC-1: the voters of C_old during joint consensus. Empty otherwise. */
  readonly outgoing: readonly ServerId[];
  /** LN-1: the servers that receive entries but do not count toward any majority. */
  readonly learners: readonly ServerId[];
}

/** The id of a client request. The client chooses it, and it is unique within a run. */
export type RequestId = number;

/** The state that survives a crash (Figure 2, "Persistent state on all servers"). */
export interface Persistent {
  readonly currentTerm: Term;
  readonly votedFor: ServerId;
  readonly log: Log;
}

/** The state that a crash loses (Figure 2, "Volatile state"), including the role (PS-4). */
export interface Volatile {
  readonly commitIndex: Index;
  readonly lastApplied: Index;
  /** The last known leader of `currentTerm`, or `NOBODY` (EL-8). It is used to redirect clients (AE-9). */
  readonly leaderId: ServerId;
  readonly role: Role;
  readonly writes: Writes;
  /** Reads that cannot be served yet, oldest first. Undefined if there are none. */
  readonly reads?: readonly WaitingRead[] | undefined;
}

/**
 * How a read bypasses the log (diss. §6.4). `any` and `leader` read the local state of any server or of a server that
 * believes it is the leader, so both can be stale. `follower` lets any server serve a read with a readIndex from the
 * leader.
 */
export type ReadMode = 'any' | 'leader' | 'readIndex' | 'lease' | 'follower';

export interface WaitingRead {
  readonly request: RequestId;
  /** RI-5: the follower that requested a readIndex, or `NOBODY` if the read came directly from a client. */
  readonly follower: ServerId;
  /**
   * What the read is waiting for: a commit in the leader's term (RI-1), a heartbeat round (RI-3), a readIndex from the
   * leader (RI-5), or lastApplied to reach the readIndex (RI-4, RI-6).
   */
  readonly waitsFor: 'commit' | 'round' | 'leader' | 'apply';
  /** The result must reflect the log at least up to this index. */
  readonly readIndex: Index;
  /** The heartbeat round that a majority must acknowledge, or 0 if none is assigned yet. */
  readonly round: number;
}

/** The progress of a server's disk writes. A disk completes its writes in order. */
export interface Writes {
  /** The last write issued. */
  readonly issued: WriteId;
  /** The last write known to be durable. */
  readonly written: WriteId;
  /** The write that contains the current values of currentTerm and votedFor. */
  readonly term: WriteId;
  /** The write that contains the current log. */
  readonly log: WriteId;
}

/** A server's single role (RO-3), with the state that only that role needs. */
export type Role = Follower | PreCandidate | Candidate | Leader;
export interface Follower {
  readonly name: 'follower';
  /**
   * Whether the leader was heard from within the minimum election timeout. Tracked for PreVote and stickiness only.
   */
  readonly hearsLeader?: boolean;
  /** SN-5: the snapshot that the follower has partly received. */
  readonly receiving?: Receiving | null;
}
/** PV-1: a server in the PreVote phase, which checks whether it could win before it increments its term. */
export interface PreCandidate {
  readonly name: 'preCandidate';
  /** Pre-votes, encoded like `Candidate.votes`. */
  readonly votes: readonly number[];
}
export interface Candidate {
  readonly name: 'candidate';
  /** By server id (slot 0 unused): 0 for no reply yet, 1 for granted, 2 for denied. */
  readonly votes: readonly number[];
}
export interface Leader {
  readonly name: 'leader';
  /** By server id (slot 0 unused). */
  readonly nextIndex: readonly Index[];
  /** By server id (slot 0 unused). The leader's own slot is the last index on its disk (PS-3). */
  readonly matchIndex: readonly Index[];
  /**
   * By server id: the highest index sent since the last mismatch or heartbeat. It keeps a reply from triggering a
   * resend of entries that are already in flight.
   */
  readonly sentIndex: readonly Index[];
  /** Client requests that are waiting for their entries to be applied, in log order (LR-2). */
  readonly pending: readonly PendingRequest[];
  /** The leader's state for extensions beyond Figure 2. Leaders without such state share `NO_EXTRAS`. */
  readonly extras: LeaderExtras;
}
export type RoleName = Role['name'];

export interface LeaderExtras {
  /** CQ-2: the other servers that have replied since the last quorum check. */
  readonly heard: readonly ServerId[];
  /** LT-1: the target of the leadership transfer in progress, or `NOBODY`. */
  readonly transferee: ServerId;
  /** SN-5: the snapshots being sent in chunks, at most one per follower. */
  readonly sending: readonly Sending[];
  /** MC-6: the requested configurations that are not in the log yet, in the order in which they will be applied. */
  readonly changes: readonly Configuration[];
  /** MC-7: the catch-up phase of the new voters, or null if there is none. */
  readonly catchUp: CatchUp | null;
  /** The heartbeat rounds. Absent until a read or a lease needs them. */
  readonly rounds?: Rounds;
  /** LT-5: set once the leader has sent TimeoutNow, after which it must not use a lease. */
  readonly hasHandedOver?: true;
}

/** RI-3, LL-1: a leader numbers its heartbeat rounds, so that a reply shows how recently a follower accepted it. */
export interface Rounds {
  /** The last round started, counted from 1 in each term. */
  readonly round: number;
  /** By server id: the last round that the server acknowledged. */
  readonly answered: readonly number[];
  /** For each unconfirmed round, oldest first: when the lease will end if a majority acknowledges that round. */
  readonly renewals: readonly { readonly round: number; readonly until: number }[];
  /** When the lease ends on the leader's own clock, or 0 if there is no lease. */
  readonly leaseUntil: number;
}

/** A server's local clock, in any unit. Only leases use it. */
export interface Clock {
  /** The current time. It is never negative and never decreases. */
  readonly now: number;
  /** LL-1: the minimum election timeout divided by the clock drift bound. */
  readonly leaseDuration: number;
}

/** MC-7: a catch-up round lasts until the new servers have every entry that the leader had when the round began. */
export interface CatchUp {
  readonly servers: readonly ServerId[];
  /** Counted from 1. */
  readonly round: number;
  /** The leader's last log index when the round began. */
  readonly upTo: Index;
  /** Whether the round has taken longer than the minimum election timeout. */
  readonly isSlow: boolean;
  /** By server id: each server's progress when the round's timer was last set. */
  readonly progress: readonly number[];
  /** The servers that had not finished the round at that time. */
  readonly lagging: readonly ServerId[];
  /** Whether the new servers have caught up. The change may still have to wait for a commit (MC-4, MC-5). */
  readonly isLevel: boolean;
}

export interface Sending {
  readonly to: ServerId;
  readonly snapshot: Snapshot;
  /** The offset of the chunk in flight. All earlier data has been acknowledged. */
  readonly offset: number;
  /** The length of each chunk. The last chunk may be shorter. */
  readonly size: number;
}

export interface Receiving {
  readonly lastIncludedIndex: Index;
  readonly lastIncludedTerm: Term;
  /** The concatenation of the chunks received so far. */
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
 * The timers of a server. The protocol code only names the timer, and the caller picks the duration (EL-2, EL-7).
 *
 * On a leader, the election timer triggers the quorum check (CQ-1) and aborts a leadership transfer (LT-4). `silence`
 * lasts the minimum election timeout. A follower sets it on each message from the leader (PV-2, CQ-3), and a leader
 * sets it to time a catch-up round (MC-7).
 */
export type TimerKind = 'election' | 'heartbeat' | 'silence';

/** Everything that can happen to a server. */
export type Input =
  | { readonly type: 'message'; readonly from: ServerId; readonly message: Message }
  | { readonly type: 'timeout'; readonly timer: TimerKind }
  | { readonly type: 'clientRequest'; readonly request: RequestId; readonly command: Command }
  /**
   * A read that bypasses the log. `way` is the read mode, and `seen` is the highest index the client has seen (RI-6).
   */
  | { readonly type: 'read'; readonly request: RequestId; readonly way: ReadMode; readonly seen?: Index }
  /** Replaces the entries up to `index` with a snapshot. `data` is the state machine as of that index (SN-1). */
  | { readonly type: 'compact'; readonly index: Index; readonly data: string }
  /** Asks the leader to transfer leadership to server `to` (LT-1). */
  | { readonly type: 'transfer'; readonly to: ServerId }
  /** MC-6: asks the leader to change the configuration. Changing several voters uses joint consensus (JC-1). */
  | { readonly type: 'changeMembers'; readonly voters: readonly ServerId[]; readonly learners: readonly ServerId[] }
  /** The disk reports that `write` and all earlier writes are durable. `lastIndex` comes from the `persist` effect. */
  | { readonly type: 'written'; readonly write: WriteId; readonly lastIndex: Index }
  /** The server starts or restarts. `server.persistent` must be the state that is on its disk. */
  | { readonly type: 'start' | 'restart' };

/**
 * An action that the caller must perform for the server. `after` is the write that must be durable first (PS-1, PS-3,
 * RV-4), or 0 for none.
 */
export type Effect =
  | { readonly type: 'send'; readonly to: ServerId; readonly message: Message; readonly after: WriteId }
  | { readonly type: 'setTimer'; readonly timer: TimerKind }
  | { readonly type: 'clearTimer'; readonly timer: TimerKind }
  | { readonly type: 'persist'; readonly write: WriteId; readonly persistent: Persistent; readonly lastIndex: Index }
  | { readonly type: 'apply'; readonly index: Index; readonly entry: Entry }
  /** Replace the entire state machine with the snapshot's contents (SN-8). */
  | { readonly type: 'restore'; readonly snapshot: Snapshot }
  | { readonly type: 'answer'; readonly request: RequestId; readonly answer: Answer; readonly after: WriteId };

/**
 * A response to a client. `unknown` means that the leader stepped down before applying the entry, which may still be
 * committed.
 */
export type Answer =
  | { readonly status: 'applied'; readonly index: Index }
  /** The state machine may be read now. It has applied the log up to `index`. */
  | { readonly status: 'read'; readonly index: Index }
  | { readonly status: 'notLeader'; readonly leaderId: ServerId }
  | { readonly status: 'unknown' };

/** A client's command: plain data that Raft stores, replicates and applies without interpreting it. */
export type Command = Readonly<Record<string, string | number>>;

export interface Options {
  /** The voters of the initial configuration, in ascending order. This configuration is not stored in the log. */
  readonly voters: readonly ServerId[];
  /** EL-6: a new leader appends a no-op entry. */
  readonly noop: boolean;
  /** LR-6: a rejection includes the conflicting term and its first index. */
  readonly fastBacktrack: boolean;
  /** The maximum number of entries in one AppendEntries. */
  readonly maxEntries: number;
  /** PV-1: a server increments its term only after a majority has granted it a pre-vote. Off by default. */
  readonly preVote?: boolean;
  /** CQ-1: a leader steps down if it stops hearing from a majority. Off by default. */
  readonly checkQuorum?: boolean;
  /** CQ-3: a server ignores RequestVote if it has recently heard from a leader. Off by default. */
  readonly stickiness?: boolean;
  /** A configuration takes effect when it is applied, as in etcd, instead of when it is appended. Off by default. */
  readonly membersAtApply?: boolean;
  /**
   * LL-1: acknowledged heartbeats give the leader a lease. Needs `stickiness` and a clock in each step. Off by default.
   */
  readonly leases?: boolean;
  /** SN-5: the number of chunks in which a snapshot is sent. The default is 4. */
  readonly snapshotParts?: number;
  /** The protocol's decisions. Each one can be replaced individually. */
  readonly rules: Rules;
}

/** The result of one input: the new state, the effects to perform, and a report for each rule that was involved. */
export interface Step {
  readonly server: Server;
  readonly effects: readonly Effect[];
  readonly fired: readonly Fired[];
}
