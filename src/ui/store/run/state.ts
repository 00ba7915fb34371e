/** The run as the page knows it, at human pace: a dozen times a second at most while playing. `live` has the same at once. */
import type { MutantId } from '../../../raft/mutants/index.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import { DEFAULT_READ_MODE } from '../../../sim/settings/read-modes.ts';
import type { ClientVerdict } from '../../../history/client-verdict.ts';
import type { BranchId, BranchInfo, Moment } from '../../../history/index.ts';
import { DEFAULT_OPTIONS, DEFAULT_SETTINGS } from '../../../sim/index.ts';
import type { Micros, Run, Violation } from '../../../sim/state/types.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import type {
  ClientOperationState,
  LogWindow,
  MembershipState,
  MessageInFlight,
  NetworkState,
  ServerState,
} from '../../../workers/simulation/frame/types.ts';

export interface RunState {
  /** loading: no frame yet; stopped: the worker died and the run is kept. */
  readonly phase: 'loading' | 'ready' | 'stopped';
  readonly run: Run | null;
  readonly epoch: number;
  /** Grows with every jump: to another moment, another line, another run. */
  readonly jumps: number;
  /** Grows with every other run that the reader opens. */
  readonly visits: number;
  /** By id; slot 0 unused. The same object as long as its revision is the same. */
  readonly servers: readonly ServerState[];
  readonly size: number;
  readonly messages: readonly MessageInFlight[];
  readonly messagesLeftOut: number;
  readonly network: NetworkState;
  readonly members: MembershipState;
  readonly logs: LogWindow;
  readonly clients: readonly ClientOperationState[];
  readonly violations: readonly Violation[];
  /** Whether one order explains what the clients have been told up to the present. */
  readonly verdict: ClientVerdict;
  /** The rules that are off now; empty for Raft as published. */
  readonly unsafe: readonly MutantId[];
  readonly events: number;
  /** Beyond this nobody may look yet: what is known further on is neither drawn nor gone to. Null: nothing is held. */
  readonly hold: Moment | null;
  /** What a lesson waits for has come true. */
  readonly came: boolean;
  /** How far this branch is known: its last event and its time. We stand at the end where `events` is the same. */
  readonly end: Moment;
  /** Events taken at exactly `clock`, exact while paused. */
  readonly takenNow: number;
  /** Nothing happens unless chosen. */
  readonly manual: boolean;
  /** The branch that is shown, and all there are; one = none but the run itself. */
  readonly branch: BranchId;
  readonly branches: readonly BranchInfo[];
  /** The branch that the shown one is compared with; 0 = none. */
  readonly comparing: BranchId;
  readonly bookmarks: readonly Bookmark[];
  readonly canUndo: string;
  readonly canRedo: string;
  /** A run found in storage that can be continued; null when none or when declined. */
  readonly continuable: { readonly at: Micros; readonly commands: number; readonly notes?: number } | null;
  readonly feed: EventListState;
}

/** A moment that the reader has marked, with a note. */
export interface Bookmark {
  readonly id: number;
  readonly branch: BranchId;
  readonly moment: Moment;
  readonly note: string;
}

/** The list of events. */
export interface EventListState {
  readonly filter: 'key' | 'all' | 'faults' | 'refused';
  readonly server: ServerId;
  /** Newest first. */
  readonly rows: readonly EventRow[];
  readonly matching: number;
  readonly total: number;
  /** Rows that wait on top while the reader is at the list. */
  readonly waiting: number;
}

export const initialRunState: RunState = {
  phase: 'loading',
  run: null,
  epoch: 0,
  jumps: 0,
  visits: 0,
  servers: [],
  size: 0,
  messages: [],
  messagesLeftOut: 0,
  network: {
    revision: 0,
    cuts: [],
    sides: [],
    poor: [],
    dials: DEFAULT_SETTINGS,
    options: DEFAULT_OPTIONS,
    reads: DEFAULT_READ_MODE,
    clients: [{}],
  },
  members: { now: { voters: [], outgoing: [], learners: [] }, goesBy: [], known: [], change: null, step: null },
  logs: { revision: 0, first: 1, last: 0, longest: 0, entries: [], rows: [] },
  clients: [],
  violations: [],
  verdict: { kind: 'unchecked', clients: 0 },
  unsafe: [],
  events: 0,
  hold: null,
  came: false,
  end: { events: 0, now: 0 },
  takenNow: 0,
  manual: false,
  branch: 0,
  branches: [],
  comparing: 0,
  bookmarks: [],
  canUndo: '',
  canRedo: '',
  continuable: null,
  feed: { filter: 'key', server: 0, rows: [], matching: 0, total: 0, waiting: 0 },
};
