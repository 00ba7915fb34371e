/** Starts another run, and leads back from one. */
import { versionNotice } from '../../../formats/scenario/file/version.ts';
import { impossibleStartWarning } from '../../../narration/safety/impossible-logs.ts';
import { toRunSettings } from '../../../sim/settings/settings.ts';
import { type Run, SIMULATOR_VERSION } from '../../../sim/state/types.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { Notices } from '../notices/notices.ts';
import type { Player } from '../playback/player.ts';
import type { FramePublisher } from '../run/frames.ts';
import type { LessonPolicy } from '../run/lesson-policy.ts';
import { isManualClockIdle } from '../run/position.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import { type StoredRun, toStoredRun } from '../run/stored-run.ts';
import { createSliceEvent, type SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import { createRunWithLogs, type StartingServer } from './initial-logs.ts';
import type { PreviousRun } from './previous-run.ts';
import type { RunCapture } from './run-capture.ts';
import type { LifecycleState } from './state.ts';

export interface RunActions {
  newRun(changes: { readonly seed?: number; readonly servers?: number }): void;
  sameSeedAgain(): void;
  newSeed(): void;
  /** A run whose servers, from S1 on, begin with these logs, paused. It resolves when the run is shown, or refused. */
  startWithLogs(servers: readonly StartingServer[]): Promise<void>;
  continuePreviousRun(): void;
  discardPreviousRun(): void;
}

export interface Runs {
  readonly actions: RunActions;
  /** The run that the page begins with. The answer is '' or why it cannot be opened; likewise below. */
  load(stored: StoredRun, playing: boolean): Promise<string>;
  /** Another run; the present one can be had back. */
  switchTo(stored: StoredRun, how: VisitOptions): Promise<string>;
  /** The same, paused. One undo takes it back, together with the acts that it has from the start. */
  switchToPrepared(stored: StoredRun): Promise<string>;
  /** Whether nothing was done in it since it was opened. */
  isUntouched(stored: StoredRun): boolean;
  /** Back to the run before this one, as long as nothing was done in this one. */
  undoNewRun(): boolean;
  /** A visit that needs a new entry in the browser history is starting. The state still shows the run being left. */
  onLeave(listener: LeaveListener): void;
}

/** A callback passed to `onOpened` runs once the new run is shown, and never if the worker rejects that run. */
type LeaveListener = (left: StoredRun | null, onOpened: (callback: () => void) => void) => void;

export interface VisitOptions {
  readonly playing: boolean;
  /** False where the browser has made the entry for it. */
  readonly addHistoryEntry: boolean;
}

/** What the page offers; an address may ask for up to 51. */
const SIZES = { min: 1, max: 9 };
const MOST_SEED = 0xffff_ffff;

type State = ViewState & RunState & LifecycleState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly environment: Pick<StoreEnvironment, 'randomSeed'>;
  readonly notices: Notices;
  readonly session: Pick<WorkerSession, 'open'>;
  readonly frames: Pick<FramePublisher, 'onPublish'>;
  readonly player: Pick<Player, 'play' | 'pause'>;
  readonly capture: Pick<RunCapture, 'getCurrent'>;
  readonly previousRun: PreviousRun;
  readonly policy: Pick<LessonPolicy, 'isLessonOpen'>;
}

export function createRuns({
  store,
  environment,
  notices,
  session,
  frames,
  player,
  capture,
  previousRun,
  policy,
}: Dependencies): Runs {
  const { getState, setState } = store;
  let before: StoredRun | null = null;
  let opened: StoredRun | null = null;
  let turns = 0;
  /** The acts that it has from the start are taken back with it. */
  let whole: StoredRun | null = null;
  const leave = createSliceEvent<Parameters<LeaveListener>>();

  async function open(stored: StoredRun, playing: boolean): Promise<string> {
    const turn = ++turns;
    const last = opened;
    player.pause();
    opened = stored;
    // It is this simulator that plays it, and that is said.
    const notice = versionNotice(stored.run.simulatorVersion);
    const run = { ...stored.run, simulatorVersion: SIMULATOR_VERSION };
    const problem = await session.open(notice === '' ? stored : { ...stored, run });
    if (problem !== '') {
      opened = last;
      return problem;
    }
    setState(VIEW_OF_NEW_RUN);
    warn(stored.run);
    if (notice !== '') notices.show('info', notice);
    // Who opens the next run before this one is there wants to see that one, as it opens.
    const { reducedMotion, embedded } = getState();
    // An embed plays when its page asks for it.
    const waits = reducedMotion || embedded || isManualClockIdle(getState());
    if (playing && turn === turns && !waits) player.play();
    return '';
  }

  /** It is shown all the same: somebody has made it, and may want to see what Raft does with it. */
  function warn(run: Run): void {
    notices.dismissAll(({ place }) => place === LOGS);
    const problem = impossibleStartWarning(run);
    if (problem !== '') notices.show('problem', problem, LOGS);
  }

  async function switchTo(stored: StoredRun, { playing, addHistoryEntry }: VisitOptions): Promise<string> {
    previousRun.discard();
    const last = before;
    before = capture.getCurrent();
    const opening = createSliceEvent();
    if (addHistoryEntry) leave.emit(before, opening.subscribe);
    const problem = await open(stored, playing);
    if (problem !== '') {
      before = last;
      return problem;
    }
    setState({ runsOpened: getState().runsOpened + 1 });
    opening.emit();
    return '';
  }

  async function leaveFor(another: StoredRun, playing: boolean): Promise<void> {
    const problem = await switchTo(another, { playing, addHistoryEntry: true });
    if (problem !== '') notices.show('problem', storeText.runRefused(problem));
  }

  /** A fresh start of the present run with changes. */
  async function startAnew(changes: { readonly seed?: number; readonly servers?: number }): Promise<void> {
    const { run, network } = getState();
    if (run === null) return;
    const { seed = run.seed, servers = run.options.servers } = changes;
    const problem = problemOf(seed, servers, run.options.servers);
    if (problem !== '') return void notices.show('problem', problem, 'newRun');
    if (whole !== null && opened === whole && seed === run.seed && servers === run.options.servers)
      return leaveFor(whole, true);
    if (servers !== run.options.servers) notices.show('info', storeText.sizeStartsAnew);
    await leaveFor(toStoredRun(fresh(run, seed, servers, network)), true);
  }

  // Undo returns to the previous run until the user gives a command in this one. A lesson has its own way to leave.
  frames.onPublish(({ run, undoLabel: commandLabel }) => {
    const canReturn = before !== null && !policy.isLessonOpen() && run?.commands.length === opened?.run.commands.length;
    const undoLabel = canReturn && (commandLabel === '' || opened === whole) ? storeText.undoNewRun : commandLabel;
    if (undoLabel !== getState().undoLabel) setState({ undoLabel });
  });

  const actions: RunActions = {
    newRun: (changes) => void startAnew({ seed: environment.randomSeed(), ...changes }),
    sameSeedAgain: () => void startAnew({}),
    newSeed: () => void startAnew({ seed: environment.randomSeed() }),
    async startWithLogs(servers) {
      const { run, known } = createRunWithLogs(environment.randomSeed(), servers);
      whole = { ...toStoredRun(run), events: known.events, known };
      await leaveFor(whole, false);
    },
    continuePreviousRun() {
      const stored = previousRun.get();
      previousRun.discard();
      if (stored) void open(stored, false);
    },
    discardPreviousRun: previousRun.discard,
  };

  return {
    actions,
    switchTo,
    switchToPrepared(stored) {
      whole = stored;
      return switchTo(stored, { playing: false, addHistoryEntry: true });
    },
    load: open,
    isUntouched: ({ run, branches, bookmarks, scenario }) =>
      run.commands.length === opened?.run.commands.length &&
      bookmarks.length === opened.bookmarks.length &&
      scenario?.story.length === opened.scenario?.story.length &&
      (branches === null) === (opened.branches === null),
    onLeave: leave.subscribe,
    undoNewRun() {
      // What can be undone in the run itself comes first.
      if (before === null || getState().undoLabel !== storeText.undoNewRun) return false;
      const stored = before;
      before = null;
      void open(stored, false);
      return true;
    },
  };
}

/** Of notices about the logs that a run begins with. */
const LOGS = 'initial';

/** What another run has nothing of. */
const VIEW_OF_NEW_RUN = {
  selection: { kind: 'none' },
  tool: 'select',
  explanationQuery: null,
  comparedBranch: 0,
  viewAs: 0,
} as const satisfies Partial<State>;

function problemOf(seed: number, servers: number, present: number): string {
  if (!isWhole(servers, SIZES.min, SIZES.max) && servers !== present) return storeText.sizeOutOfRange(servers);
  return isWhole(seed, 0, MOST_SEED) ? '' : storeText.seedOutOfRange(seed);
}

const isWhole = (n: number, low: number, high: number) => Number.isInteger(n) && n >= low && n <= high;

/** Another seed or size goes on with dials and options as they stand now; the same seed begins exactly as it began. */
function fresh(run: Run, seed: number, servers: number, network: State['network']): Run {
  const { initial, ...rest } = run;
  const same = servers === run.options.servers;
  const options =
    same && seed === run.seed
      ? run.options
      : { ...run.options, ...network.options, reads: network.reads, servers, dials: toRunSettings(network.dials) };
  // An initial history names servers, so it fits no other size.
  return { ...rest, ...(same && initial ? { initial } : {}), seed, options, commands: [] };
}
