/**
 * What the page and the simulation say to each other. The page asks, the worker answers each request with exactly
 * one message; a `frame` request is the page's credit, so at most one frame is ever under way. Everything is plain
 * data that structured cloning carries; identity is lost on the way, so servers and lists carry revisions.
 */
import type { LogCell } from '../../../sim/analysis/log-cell.ts';
import type { MutantId } from '../../../raft/mutants/index.ts';
import type { Configuration, Index, RoleName, ServerId, Term } from '../../../raft/core/types.ts';
import type {
  OperationBar,
  ClientVerdict,
  LinearizabilityResult,
  LinearizationTail,
  ReadModeComparison,
} from '../../../history/client-verdict.ts';
import type {
  BranchId,
  BranchInfo,
  NextEventChoice,
  BranchComparison,
  Explanation,
  StoredBranches,
  ServerKnowledge,
  Moment,
  RuleCount,
  TimelineData,
  Undoable,
} from '../../../history/index.ts';
import type { CommandRejection } from '../../../sim/commands/rejections.ts';
import type { ClientStatus, MemberStatus, ReadModeId } from '../../../sim/index.ts';
import type { OptionValues } from '../../../sim/settings/options.ts';
import type { Settings } from '../../../sim/settings/settings.ts';
import type { MembershipState } from './membership-state.ts';
import type { ResultRemark } from '../../../sim/state/state-machine.ts';
import type { ReadsAndSessionsState } from './reads-and-sessions.ts';
import type { ScenarioMetadata } from '../../../formats/scenario/metadata.ts';
import type { ScenarioResult, TextProblem } from '../../../formats/scenario/index.ts';
import type {
  EventId,
  MessageId,
  MessageKind,
  Micros,
  DegradedLink,
  Run,
  RunCommand,
  Violation,
} from '../../../sim/state/types.ts';
import type { EventRow } from '../../../history/describe/types.ts';

export type { MembershipChangeState, KnownConfiguration, MembershipState } from './membership-state.ts';
export type * from '../protocol.ts';
export { isLazyRequest, isScenarioRequest } from '../protocol.ts';

export type SimulationResponse =
  | { readonly type: 'frame'; readonly n: number; readonly frame: Frame }
  | {
      readonly type: 'events';
      readonly n: number;
      readonly rows: readonly EventRow[];
      readonly matching: number;
      readonly total: number;
    }
  | { readonly type: 'timeline'; readonly n: number; readonly timeline: TimelineData }
  | { readonly type: 'message'; readonly n: number; readonly fields: readonly MessageField[] | null }
  | { readonly type: 'row'; readonly n: number; readonly row: EventRow | null }
  | { readonly type: 'event'; readonly n: number; readonly detail: EventDetail | null }
  | { readonly type: 'explain'; readonly n: number; readonly explanation: Explanation }
  | { readonly type: 'rules'; readonly n: number; readonly counts: readonly RuleCount[] }
  | { readonly type: 'firings'; readonly n: number; readonly rows: readonly EventRow[] }
  | { readonly type: 'choices'; readonly n: number; readonly choices: readonly NextEventChoice[] }
  | { readonly type: 'knowledge'; readonly n: number; readonly knowledge: ServerKnowledge }
  | { readonly type: 'compare'; readonly n: number; readonly comparison: BranchComparison | null }
  | { readonly type: 'kept'; readonly n: number; readonly branches: StoredBranches }
  /** In the order of the text; none: it is a scenario. What cannot be read is not played either. */
  | { readonly type: 'checked'; readonly n: number; readonly problems: readonly TextProblem[] }
  | ({
      readonly type: 'performed';
      readonly n: number;
      readonly performance: ScenarioResult;
      /** Its failures at their places in the text. */
      readonly unmet: readonly TextProblem[];
    } & ScenarioMetadata)
  | { readonly type: 'recorded'; readonly n: number; readonly text: string }
  | { readonly type: 'preview'; readonly n: number; readonly preview: ScenarioPreview }
  /** `next`: the line to go on from; null after the last. */
  | { readonly type: 'trace'; readonly n: number; readonly lines: string; readonly next: number | null }
  | { readonly type: 'digest'; readonly n: number; readonly digest: number }
  /** `next`: the event to go on from; null after the last. */
  | { readonly type: 'rows'; readonly n: number; readonly rows: readonly EventRow[]; readonly next: EventId | null }
  | { readonly type: 'verdict'; readonly n: number; readonly verdict: Frame['verdict'] }
  /** Null: too many to draw. */
  | { readonly type: 'bars'; readonly n: number; readonly bars: readonly OperationBar[] | null }
  | { readonly type: 'order'; readonly n: number; readonly order: LinearizationTail }
  | { readonly type: 'finding'; readonly n: number; readonly finding: LinearizabilityResult }
  /** Null: it would take too long. */
  | { readonly type: 'sixWays'; readonly n: number; readonly compared: ReadModeComparison | null }
  | { readonly type: 'historyFile'; readonly n: number; readonly text: string }
  | { readonly type: 'failed'; readonly n: number; readonly problem: SimulationProblem };

/** The end of a scenario, as a picture needs it; `end` is the time up to which its timeline reaches. */
export interface ScenarioPreview {
  readonly size: number;
  readonly end: Micros;
  readonly timeline: TimelineData;
  readonly logs: LogWindow;
  readonly servers: readonly ServerState[];
}

/** One event, and the server it happened at before and after it. */
export interface EventDetail {
  readonly row: EventRow;
  readonly before: ServerState | null;
  readonly after: ServerState | null;
  /** Election timer before and after: what was left of it, Infinity when none runs. */
  readonly timerBefore: Micros;
  readonly timerAfter: Micros;
  /** The logs before and after, as the terms of their last entries, from index `logFirst` on. */
  readonly logFirst: Index;
  readonly logBefore: readonly Term[];
  readonly logAfter: readonly Term[];
}

/** What a message says, under its name in Figure 2; the entries of AppendEntries as their short texts. */
export type MessageField = readonly [name: string, value: string | number | boolean | readonly string[]];

/** A request that could not be carried out; the words are made on the page. */
export interface SimulationProblem {
  readonly kind:
    | 'badRun'
    | 'badRequest'
    | 'crashed'
    | 'nothingToUndo'
    | 'nothingToRedo'
    | 'nothingHappensNext'
    | 'nothingBefore'
    | 'tooManyBranches';
  readonly message: string;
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
  readonly came: boolean;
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
  /** After `find` and `runUntil`: whether the goal was met; `over` when there is no more to search; else ask on. */
  readonly search: { readonly found: boolean; readonly over: boolean } | null;
  /** After `open` and `restore` only: the run as it was understood. */
  readonly run: Run | null;
  /** After `restore`: what could not be had again, in sentences. */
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
  readonly broke: boolean;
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
export type { LogCell };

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
