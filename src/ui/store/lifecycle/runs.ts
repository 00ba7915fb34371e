/** Starts another run, and leads back from one. */
import { impossibleStartWarning } from '../../../narration/safety/impossible-logs.ts';
import { versionNotice } from '../../../formats/scenario/file/version.ts';
import { toRunSettings } from '../../../sim/settings/settings.ts';
import { type Run, SIMULATOR_VERSION } from '../../../sim/state/types.ts';
import type { Parts } from '../parts.ts';
import type { State } from '../state.ts';
import type { StoredRun } from './run-capture.ts';
import { isManualClockIdle } from '../playback/playback.ts';
import { storeText } from '../text.ts';
import { FIRST_BRANCH } from '../commands/bookmarks.ts';
import { createRunWithLogs, type StartingServer } from './initial-logs.ts';

export interface RunActions {
  newRun(changes: { readonly seed?: number; readonly servers?: number }): void;
  sameSeedAgain(): void;
  newSeed(): void;
  /** A run whose servers, from S1 on, begin with these logs, paused. It resolves when the run is shown, or refused. */
  startWithLogs(servers: readonly StartingServer[]): Promise<void>;
  continueRun(): void;
  declineContinue(): void;
  restartWorker(): void;
}

export interface Runs extends RunActions {
  /** The run that the page begins with. The answer is '' or why it cannot be opened; likewise below. */
  begin(stored: StoredRun, playing: boolean): Promise<string>;
  /** Another run; the present one can be had back. */
  visit(stored: StoredRun, how: VisitOptions): Promise<string>;
  /** The same, paused. One undo takes it back, together with the acts that it has from the start. */
  visitWhole(stored: StoredRun): Promise<string>;
  /** Whether nothing was done in it since it was opened. */
  isUntouched(stored: StoredRun): boolean;
  /** Back to the run before this one, as long as nothing was done in this one. */
  undoNewRun(): boolean;
  /** What undo takes back, in words: `last`, the last act in the run that is shown, or that run; '' for nothing. */
  undoTakesBack(last: string, shown: Run | null): string;
}

export interface VisitOptions {
  readonly playing: boolean;
  /** False where the browser has made the entry for it. */
  readonly entry: boolean;
}

/** What the page offers; an address may ask for up to 51. */
const SIZES = { min: 1, max: 9 };
const MOST_SEED = 0xffff_ffff;

export function createRuns(parts: Parts): Runs {
  const { environment } = parts;
  const { getState, setState } = parts.store;
  let before: StoredRun | null = null;
  let opened: StoredRun | null = null;
  let turns = 0;
  /** The acts that it has from the start are taken back with it. */
  let whole: StoredRun | null = null;

  async function open(stored: StoredRun, playing: boolean): Promise<string> {
    const turn = ++turns;
    const last = opened;
    parts.player.pause();
    opened = stored;
    // It is this simulator that plays it, and that is said.
    const notice = versionNotice(stored.run.simulatorVersion);
    const run = { ...stored.run, simulatorVersion: SIMULATOR_VERSION };
    const problem = await parts.session.open(notice === '' ? stored : { ...stored, run });
    if (problem !== '') {
      opened = last;
      return problem;
    }
    setState(NOTHING_LOOKED_AT);
    warn(stored.run);
    if (notice !== '') parts.notices.say('info', notice);
    // Who opens the next run before this one is there wants to see that one, as it opens.
    const { reducedMotion, embedded } = getState();
    // An embed plays when its page asks for it.
    const waits = reducedMotion || embedded || isManualClockIdle(getState());
    if (playing && turn === turns && !waits) parts.player.play();
    return '';
  }

  /** It is shown all the same: somebody has made it, and may want to see what Raft does with it. */
  function warn(run: Run): void {
    for (const { id, at } of getState().notices) if (at === LOGS) parts.notices.dismiss(id);
    const problem = impossibleStartWarning(run);
    if (problem !== '') parts.notices.say('problem', problem, LOGS);
  }

  async function visit(stored: StoredRun, { playing, entry }: VisitOptions): Promise<string> {
    parts.reload.decline();
    const [last, left] = [before, getState()];
    before = parts.runStorage.present();
    const problem = await open(stored, playing);
    if (problem !== '') {
      before = last;
      return problem;
    }
    setState(({ visits }) => ({ visits: visits + 1 }));
    if (entry) parts.address.moved(left, before);
    return '';
  }

  async function leaveFor(another: StoredRun, playing: boolean): Promise<void> {
    const problem = await visit(another, { playing, entry: true });
    if (problem !== '') parts.notices.say('problem', storeText.runRefused(problem));
  }

  /** A fresh start of the present run with changes. */
  async function startAnew(changes: { readonly seed?: number; readonly servers?: number }): Promise<void> {
    const { run, network } = getState();
    if (run === null) return;
    const { seed = run.seed, servers = run.options.servers } = changes;
    const problem = problemOf(seed, servers, run.options.servers);
    if (problem !== '') return void parts.notices.say('problem', problem, 'newRun');
    if (whole !== null && opened === whole && seed === run.seed && servers === run.options.servers)
      return leaveFor(whole, true);
    if (servers !== run.options.servers) parts.notices.say('info', storeText.sizeStartsAnew);
    await leaveFor(toStoredRun(fresh(run, seed, servers, network)), true);
  }

  // Back from a lesson is to leave it.
  const canUndoNewRun = (shown: Run | null) =>
    before !== null && getState().lesson === null && shown?.commands.length === opened?.run.commands.length;

  return {
    visit,
    visitWhole(stored) {
      whole = stored;
      return visit(stored, { playing: false, entry: true });
    },
    begin: open,
    isUntouched: ({ run, branches, bookmarks, scenario }) =>
      run.commands.length === opened?.run.commands.length &&
      bookmarks.length === opened.bookmarks.length &&
      scenario?.story.length === opened.scenario?.story.length &&
      (branches === null) === (opened.branches === null),
    newRun: (changes) => void startAnew({ seed: environment.freshSeed(), ...changes }),
    sameSeedAgain: () => void startAnew({}),
    newSeed: () => void startAnew({ seed: environment.freshSeed() }),
    async startWithLogs(servers) {
      const { run, known } = createRunWithLogs(environment.freshSeed(), servers);
      whole = { ...toStoredRun(run), events: known.events, known };
      await leaveFor(whole, false);
    },
    continueRun() {
      const stored = parts.reload.found();
      parts.reload.decline();
      if (stored) void open(stored, false);
    },
    declineContinue: () => parts.reload.decline(),
    restartWorker: () => parts.session.restart(),
    undoTakesBack: (last, shown) =>
      canUndoNewRun(shown) && (last === '' || opened === whole) ? storeText.undoNewRun : last,
    undoNewRun() {
      // What can be undone in the run itself comes first.
      if (before === null || getState().canUndo !== storeText.undoNewRun) return false;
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
const NOTHING_LOOKED_AT = {
  selection: { kind: 'none' },
  tool: 'select',
  question: null,
  comparing: 0,
  viewAs: 0,
} as const satisfies Partial<State>;

const START = { events: 0, now: 0 };
/** A run of which nothing is known yet. */
export const toStoredRun = (run: Run): StoredRun => ({
  run,
  at: 0,
  known: START,
  branch: FIRST_BRANCH,
  branches: null,
  bookmarks: [],
  scenario: null,
});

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
