/**
 * A frame: the state of the run at one instant, as the simulation worker sends it to the page. It is plain data.
 * Structured cloning loses object identity, so servers and lists carry revision numbers.
 */
import type { CatchUpBlocker } from '../../../raft/membership/catch-up.ts';
import type { ChangeBlocker } from '../../../raft/membership/changes.ts';
import type { MemberStatus } from '../../../sim/analysis/configuration.ts';
import type { LogCell } from '../../../sim/analysis/log-cell.ts';
import type { MutantId } from '../../../raft/mutants/index.ts';
import type { Configuration, Index, RoleName, ServerId, Term } from '../../../raft/core/types.ts';
import type { ClientVerdict } from '../../../history/client-verdict.ts';
import type { BranchId, BranchInfo, Moment, Undoable, EventRow } from '../../../history/index.ts';
import type { ClientStatus } from '../../../sim/clients/knowledge.ts';
import type { CommandRejection } from '../../../sim/commands/rejections.ts';
import type { OptionValues } from '../../../sim/settings/options.ts';
import type { Settings } from '../../../sim/settings/settings.ts';
import type { ResultRemark } from '../../../sim/state/state-machine.ts';
import type { ReadsAndSessionsState } from './reads-and-sessions.ts';
import type {
  MessageId,
  MessageKind,
  Micros,
  DegradedLink,
  Run,
  RunCommand,
  Violation,
} from '../../../sim/state/types.ts';
import type { ReadModeId } from '../../../sim/index.ts';

/** What of the state the page shows: bounds the size of a frame. */
export interface FrameViewport {
  /** Last log index wanted in the window; 0 = follow the longest log. */
  readonly logEnd: Index;
  /** Number of log columns wanted. */
  readonly logColumns: number;
  /** In big clusters messages are sent for the selection only; 0 = all. */
  readonly selected: ServerId;
  /** The server that is inspected, whose key-value store is wanted whole; 0 = none. */
  readonly inspected: ServerId;
  /** At most so many messages in flight. */
  readonly maxMessages: number;
}

/** The state at one instant; what has not changed since the last frame on this channel is left out. */
export interface Frame {
  readonly now: Micros;
  /** Events taken so far. */
  readonly events: number;
  /** Nothing happens unless chosen. */
  readonly manual: boolean;
  /** When the next event is due, Infinity when nothing is scheduled, or may be known of it. */
  readonly nextAt: Micros;
  /** Events taken at exactly `now`: with it, the place of a command (`after`). */
  readonly takenNow: number;
  /** How far this branch is known; its `events` equal ours where we stand at its end. */
  readonly end: Moment;
  /** Where it is held, which is its end then; null: nowhere. */
  readonly hold: Moment | null;
  /** The condition that is watched has come true. */
  readonly conditionMet: boolean;
  /** True for the first frame after open, seek, step back, undo, redo or another branch: forget the state known before. */
  readonly keyframe: boolean;
  /**
   * Grows when another line of events is shown: open, undo, redo, another branch, a fork. Answers of an older epoch are
   * dropped. A seek shows another moment of the same line: what is known of its events still holds.
   */
  readonly epoch: number;
  /** The branch that is shown. */
  readonly branch: BranchId;
  /** All of them when one came, went, or changed in more than its end; the present one's end is `end`. */
  readonly branches: readonly BranchInfo[] | null;
  /** After `findEvent` and `runUntil`: whether the goal was met; `over` when there is no more to search; else ask on. */
  readonly search: { readonly found: boolean; readonly over: boolean } | null;
  /** After `openRun` and `restoreRun` only: the run as it was understood. */
  readonly run: Run | null;
  /** After `restoreRun`: what could not be had again, in sentences. */
  readonly lost: readonly string[];
  /** How the commands of the run changed since: the first `keep` stand, `added` follow. */
  readonly commands: { readonly keep: number; readonly added: readonly RunCommand[] } | null;
  /** Servers whose revision changed, whole. */
  readonly servers: readonly ServerState[];
  /** By server, all of them: [setAt, deadline] of the election timer, NaN when none runs; frozen ones move with `now`. */
  readonly timers: Float64Array;
  /** In flight. */
  readonly messages: readonly MessageInFlight[];
  readonly messagesLeftOut: number;
  readonly network: NetworkState | null;
  readonly members: MembershipState | null;
  readonly logs: LogWindow | null;
  readonly clients: readonly ClientOperationState[] | null;
  readonly violations: readonly Violation[] | null;
  /** On the clients' answers so far; null = unchanged. */
  readonly verdict: ClientVerdict | null;
  /** The rules that are off now; null = unchanged. */
  readonly unsafe: readonly MutantId[] | null;
  /** A property or linearizability broke on the way to this frame, which is why it may have stopped early. */
  readonly hasNewViolation: boolean;
  /**
   * For the narration, newest first: the key events since the last frame, after a step or a command every event; at
   * most 4, `skipped` more there were. In a keyframe at most the event that made the present.
   */
  readonly news: readonly EventRow[];
  readonly skipped: number;
  /** Marks of the event at which `stopOnMarks` stopped; else 0. */
  readonly stoppedOn: number;
  /** A command of this request that was refused. */
  readonly refusal: CommandRejection | null;
  /** What undo would take back, and redo have again. */
  readonly canUndo: Undoable | null;
  readonly canRedo: Undoable | null;
}

export interface ServerState extends ReadsAndSessionsState {
  readonly id: ServerId;
  readonly revision: number;
  readonly status: 'up' | 'down' | 'paused';
  /** Time of the last change of status. */
  readonly since: Micros;
  readonly role: RoleName;
  /** Its place in the cluster, as the newest leader has it; absent for a voter. */
  readonly standing?: Exclude<MemberStatus, 'voter'>;
  readonly currentTerm: Term;
  readonly votedFor: ServerId;
  readonly leaderId: ServerId;
  readonly commitIndex: Index;
  readonly lastApplied: Index;
  readonly lastIndex: Index;
  readonly lastTerm: Term;
  /** Its log begins behind a snapshot that ends here; 0 for none. */
  readonly snapshotIndex: Index;
  /** What that snapshot holds: told of the inspected server alone. */
  readonly snapshot?: SnapshotState;
  /** By server id, slot 0 unused: 0 none, 1 granted, 2 refused; empty unless candidate or pre-candidate. */
  readonly votes: readonly number[];
  /** By server id, slot 0 unused; empty unless leader. */
  readonly nextIndex: readonly Index[];
  readonly matchIndex: readonly Index[];
  /** CQ-1: who has answered this leader since its last check, itself included; absent unless it checks. */
  readonly heard?: readonly ServerId[];
  /** LT-1: to whom this leader is handing over; absent while it does not. */
  readonly transferee?: ServerId;
  /** SN-5: the snapshots that this leader sends, with the part that is on its way; absent for none. */
  readonly sending?: readonly SnapshotTransferState[];
  /** What this follower has so far of a snapshot of all up to `last`, in characters; absent for nothing. */
  readonly receiving?: { readonly last: Index; readonly size: number };
  /** CQ-3: this follower heard its leader within the shortest election timeout; absent where it did not, or no option asks. */
  readonly hearsLeader?: boolean;
  /** What the disk holds; up to `sameTo` it has the very log that the server has. */
  readonly durable: {
    readonly currentTerm: Term;
    readonly votedFor: ServerId;
    readonly lastIndex: Index;
    readonly sameTo: Index;
  };
  readonly writesUnderWay: number;
  readonly inbox: number;
  /** The first keys in ascending order, `storeSize` there are in all; nearly all of them at the inspected server. */
  readonly store: KeyValues;
  readonly storeSize: number;
}
export interface SnapshotState {
  /** Of the last entry that it covers. */
  readonly term: Term;
  readonly members: Configuration;
  /** How many keys the store had then. */
  readonly keys: number;
}
export interface SnapshotTransferState {
  readonly to: ServerId;
  /** It covers all entries up to here. */
  readonly last: Index;
  /** Counted from 1. */
  readonly part: number;
  readonly of: number;
  /** Characters in a part; the last may have fewer. */
  readonly size: number;
}
export type KeyValues = readonly (readonly [string, string])[];

/** Log cells of all servers for indices `first`..`last`; the same entry at several servers travels once. */
export interface LogWindow {
  readonly revision: number;
  readonly first: Index;
  readonly last: Index;
  readonly longest: Index;
  readonly entries: readonly LogCell[];
  /**
   * By server id (slot 0 unused): for each index of the window the position in `entries`, -1 where the log has none. Up to
   * its `snapshotIndex` a server has them within its snapshot.
   */
  readonly rows: readonly Int16Array[];
}

export interface MembershipState {
  /** Whom the leader of the newest term goes by. */
  readonly now: Configuration;
  /** By server id, slot 0 unused: which of `known` the server goes by. That they differ is the whole difficulty. */
  readonly goesBy: readonly number[];
  readonly known: readonly KnownConfiguration[];
  /** What the leader has been asked for and is not through with; null for nothing. */
  readonly change: MembershipChangeState | null;
  /** How far the change under way is; null while the members stay as they are. */
  readonly step: MembershipChangeStep | null;
}
export interface MembershipChangeStep {
  /** Who decides: one group, or old and new members, each with a majority of its own. */
  readonly now: 'old' | 'both' | 'new';
  /** JC-1: it leads, or has led, through the time of both. */
  readonly isJoint: boolean;
}
export interface KnownConfiguration {
  /** The first that says so, of all that servers go by: an entry, or where a snapshot ends; 0 for what the run began with. */
  readonly index: Index;
  readonly configuration: Configuration;
}
export interface MembershipChangeState {
  readonly leader: ServerId;
  /** One after the other. */
  readonly wanted: readonly Configuration[];
  /** MC-7: the round that is under way; null when nobody has to catch up. */
  readonly catchUp: { readonly servers: readonly ServerId[]; readonly round: number; readonly upTo: Index } | null;
  /** The rule that the first of them waits for; null while nothing keeps it. */
  readonly waitsFor: ChangeBlocker | CatchUpBlocker | null;
}

export interface NetworkState {
  readonly revision: number;
  /** Directed cuts [from, to]. */
  readonly cuts: readonly (readonly [ServerId, ServerId])[];
  /** Connected sides when the cuts form a partition (two or more groups with no link between), else empty. */
  readonly sides: readonly (readonly ServerId[])[];
  readonly dials: Settings;
  /** What is on beyond Figure 2. */
  readonly options: OptionValues;
  /** Directions that are flaky or slow. */
  readonly poor: readonly DegradedLink[];
  /** How clients read unless they are told another way. */
  readonly reads: ReadModeId;
  /** Client i at position i - 1: all that have been there so far. The first `dials.clients` are at work. */
  readonly clients: readonly ClientSettings[];
}

/** What sets one client apart; each is absent where nothing does. */
export interface ClientSettings {
  readonly cutFrom?: readonly ServerId[];
  readonly dials?: Partial<Settings>;
}

export interface ClientOperationState extends ClientStatus {
  readonly client: number;
  readonly request: number;
  readonly invokedAt: Micros;
  /** When it came to know this. */
  readonly since: Micros;
  readonly returnedAt: Micros;
  readonly outcome: 'pending' | 'done' | 'unknown' | 'gaveUp';
  readonly result: string;
  readonly attempts: number;
  /** How a read is served; absent for a write. */
  readonly way?: ReadModeId;
  readonly remark?: Exclude<ResultRemark, ''>;
  /** CL-2: what it asks for now is a session. */
  readonly registers?: true;
  /** A read that missed what a client knew already. Its client cannot know that. */
  readonly stale?: true;
}

/** A message in flight as the page sees it. */
export interface MessageInFlight {
  readonly id: MessageId;
  readonly from: ServerId;
  readonly to: ServerId;
  readonly kind: MessageKind;
  readonly term: Term;
  readonly sentAt: Micros;
  /** Infinity while held. */
  readonly deliverAt: Micros;
  /** Number of entries (append), index acknowledged (stored). */
  readonly count: number;
  readonly fate: 'arrive' | 'lose' | 'held';
  readonly duplicate: boolean;
  /** The client at the end that is 0; absent between servers. */
  readonly client?: number;
  /** What a client asks for; absent for a write. */
  readonly asks?: 'read' | 'session';
  /** RI-3: a heartbeat for whose answer a read waits. */
  readonly forRead?: true;
}
