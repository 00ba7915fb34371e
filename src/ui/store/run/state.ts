/**
 * The state of the run, updated at most about twelve times a second during playback. `live` has the per-frame values.
 */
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
  /** `loading` means that no frame has arrived yet. `stopped` means that the worker crashed and awaits a restart. */
  readonly phase: 'loading' | 'ready' | 'stopped';
  readonly run: Run | null;
  /** Changes whenever another run or branch is shown, so that replies about the old one can be ignored. */
  readonly epoch: number;
  /** Increases with every jump to another moment, branch or run. */
  readonly jumps: number;
  /** Simulated time of the current frame: updated a few times a second while playing, and exact while paused. */
  readonly clock: Micros;
  readonly playing: boolean;
  /** The actual ratio of simulated to real time, also at Auto speed and when the machine can't keep up. */
  readonly speed: number;
  readonly headline: HeadlineText;
  /** Indexed by server id, so index 0 is unused. A server keeps its identity until its revision changes. */
  readonly servers: readonly ServerState[];
  /** The number of servers. */
  readonly size: number;
  readonly messages: readonly MessageInFlight[];
  readonly messagesLeftOut: number;
  readonly network: NetworkState;
  readonly members: MembershipState;
  readonly logs: LogWindow;
  readonly clients: readonly ClientOperationState[];
  readonly violations: readonly Violation[];
  /** Whether the client history up to the current moment is linearizable. */
  readonly verdict: ClientVerdict;
  /** The rules that are currently broken; empty for correct Raft. */
  readonly unsafe: readonly MutantId[];
  /** The number of events up to the current moment. */
  readonly events: number;
  /** The moment at which a lesson holds the run. Later events can't be seen or reached. Null if there is no hold. */
  readonly hold: Moment | null;
  /** Whether the condition that a lesson's task is waiting for has been met. */
  readonly conditionMet: boolean;
  /** The end of the recorded part of this branch. */
  readonly end: Moment;
  /** The number of events that have happened at exactly `clock`. It is exact only while paused. */
  readonly eventsAtNow: number;
  /** Whether the clock is manual, so that the user chooses each event. */
  readonly manual: boolean;
  /** The current branch. `branches` lists all branches, including this one. */
  readonly branch: BranchId;
  readonly branches: readonly BranchInfo[];
  readonly bookmarks: readonly Bookmark[];
  readonly redoLabel: string;
  /** The scenario that the run started as; null for a new cluster. */
  readonly scenario: OpenScenario | null;
}

/** A moment that the user has marked, with a note. */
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
  /** The scenario's own commands. Its story stops applying where a branch's commands differ from these. */
  readonly acts: readonly RunCommand[];
  /** The source text of the scenario; '' if there is none. */
  readonly text: string;
  /** The branch that the story belongs to. Defaults to the first branch. */
  readonly branch?: BranchId;
}

/** The headline that summarizes the current state, and its supporting line. */
export interface HeadlineText {
  readonly term: Term;
  readonly text: string;
  readonly support: string;
  /** Whether the headline reports a violation. */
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
    // The settings, such as latency and timeouts.
    dials: DEFAULT_SETTINGS,
    options: DEFAULT_OPTIONS,
    reads: DEFAULT_READ_MODE,
    clients: [{}],
  },
  members: {
    // The newest leader's configuration. `known` lists the configurations that the servers use.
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
  eventsAtNow: 0,
  manual: false,
  branch: 0,
  branches: [],
  bookmarks: [],
  redoLabel: '',
  scenario: null,
};
