/** The run as the page knows it, at human pace: a dozen times a second at most while playing. `live` has the same at once. */
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { ClientVerdict } from '../../../history/client-verdict.ts';
import type { BranchId, BranchInfo, Moment } from '../../../history/index.ts';
import type { Term } from '../../../raft/core/types.ts';
import type { MutantId } from '../../../raft/mutants/index.ts';
import { DEFAULT_OPTIONS, DEFAULT_SETTINGS, type RunCommand } from '../../../sim/index.ts';
import { DEFAULT_READ_MODE } from '../../../sim/settings/read-modes.ts';
import type { Micros, Run, Violation } from '../../../sim/state/types.ts';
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
  /** Simulated time of the current frame: updated a few times a second while playing, and exact while paused. */
  readonly clock: Micros;
  readonly playing: boolean;
  /** The actual ratio of simulated to real time, also at Auto speed and when the machine can't keep up. */
  readonly speed: number;
  readonly headline: HeadlineText;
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
  readonly conditionMet: boolean;
  /** How far this branch is known: its last event and its time. We stand at the end where `events` is the same. */
  readonly end: Moment;
  /** Events taken at exactly `clock`, exact while paused. */
  readonly takenNow: number;
  /** Nothing happens unless chosen. */
  readonly manual: boolean;
  /** The branch that is shown, and all there are; one = none but the run itself. */
  readonly branch: BranchId;
  readonly branches: readonly BranchInfo[];
  readonly bookmarks: readonly Bookmark[];
  readonly redoLabel: string;
  /** The scenario that the run started as; null for a new cluster. */
  readonly scenario: OpenScenario | null;
}

/** A moment that the reader has marked, with a note. */
export interface Bookmark {
  readonly id: number;
  readonly branch: BranchId;
  readonly moment: Moment;
  readonly note: string;
}

/** The scenario that a run started as. It is stored with the run, so its field names are fixed. */
export interface OpenScenario {
  /** Its name in the library; '' for one from a file or a link. */
  readonly name: string;
  readonly title: string;
  /** In the order of their moments. */
  readonly story: readonly StoryStep[];
  /** What is done in it; a line with other acts is not what it tells. */
  readonly acts: readonly RunCommand[];
  /** The text it was read from; '' where there was none. */
  readonly text: string;
  /** The branch that it tells; left out, the first. */
  readonly branch?: BranchId;
}

/** The one sentence that is always true and its supporting line. */
export interface HeadlineText {
  readonly term: Term;
  readonly text: string;
  readonly support: string;
  readonly broken: boolean;
}

export const initialRunState: RunState = {
  phase: 'loading',
  run: null,
  epoch: 0,
  jumps: 0,
  clock: 0,
  playing: false,
  speed: 0,
  headline: { term: 0, text: '', support: '', broken: false },
  servers: [],
  size: 0,
  messages: [],
  messagesLeftOut: 0,
  network: {
    revision: 0,
    cuts: [],
    sides: [],
    degradedLinks: [],
    dials: DEFAULT_SETTINGS,
    options: DEFAULT_OPTIONS,
    reads: DEFAULT_READ_MODE,
    clients: [{}],
  },
  members: {
    now: { voters: [], outgoing: [], learners: [] },
    configurationByServer: [],
    known: [],
    change: null,
    step: null,
  },
  logs: { revision: 0, first: 1, last: 0, longest: 0, entries: [], rows: [] },
  clients: [],
  violations: [],
  verdict: { kind: 'unchecked', clients: 0 },
  unsafe: [],
  events: 0,
  hold: null,
  conditionMet: false,
  end: { events: 0, now: 0 },
  takenNow: 0,
  manual: false,
  branch: 0,
  branches: [],
  bookmarks: [],
  redoLabel: '',
  scenario: null,
};
