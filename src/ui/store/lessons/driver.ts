/** Has the run stand where a lesson wants it, on the lesson's own line, whatever the reader has done meanwhile. */
import type { PlaybackTarget } from '../../../content/lessons/player.ts';
import type { RunMarker } from '../../../content/lessons/types.ts';
import { isBefore, type Moment } from '../../../history/record/moment.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Player } from '../playback/player.ts';
import type { RunState } from '../run/state.ts';
import { getRootBranch } from '../run/story.ts';
import type { SliceStore } from '../slice.ts';
import { containsLessonRun, type LoadedLessonRun, isAtMoment } from './lesson-runs.ts';
import type { RunControl } from './run-control.ts';

export interface LessonDriver {
  /**
   * Leads the run to where it has to stand; `arrived` is called once it does. Gives up what was wanted before. The answer
   * is '' or why its run cannot be opened, which `open` does where it is another one than before.
   */
  driveTo(stand: PlaybackTarget, line: LoadedLessonRun, open?: Open): Promise<string>;
  /** Where this place lies, once the lesson's own line is shown again; null where there is none. */
  locateMarker(place: RunMarker): Promise<Moment | null>;
  /** What is looked at is no longer ours, or nobody's. */
  stop(): void;
}

type Open = (line: LoadedLessonRun) => Promise<string>;

interface Dependencies {
  readonly store: SliceStore<RunState>;
  readonly player: Pick<Player, 'move'>;
  readonly runs: Pick<Runs, 'load'>;
  readonly control: RunControl;
}

/** `arrived`: the run stands where it was led; `left`: another run has been opened by somebody else. */
export function createLessonDriver(
  { store, player, runs, control }: Dependencies,
  arrived: () => void,
  left: () => void,
): LessonDriver {
  const { getState, subscribe } = store;
  let run = '';
  let line: LoadedLessonRun | null = null;
  let held: Moment | null = null;
  let turn = 0;
  let opening = 0;

  subscribe((state, before) => {
    if (line === null || opening > 0) return;
    if (state.scenario !== line.stored.scenario) return void (stop(), left());
    // Another worker knows nothing of it.
    const isLost = held !== null && state.hold === null && before.hold !== null;
    if (isLost && isOnLine() && containsLessonRun(line, state)) void control.hold(held);
  });

  function isOnLine(): boolean {
    const { branches, branch } = getState();
    return branches.length < 2 || branch === getRootBranch(branches, branch);
  }

  const again: Open = ({ stored }) => runs.load(stored, false);

  async function opened(its: LoadedLessonRun, open: Open): Promise<string> {
    opening++;
    const problem = await open(its);
    opening--;
    return problem;
  }

  /** On the lesson's own line, whatever the reader has done to it. */
  async function returnTo(its: LoadedLessonRun): Promise<string> {
    const { branches, branch } = getState();
    const first = getRootBranch(branches, branch);
    if (!isOnLine()) await player.move({ type: 'changeBranch', change: { op: 'show', branch: first } });
    return containsLessonRun(its, getState()) ? '' : opened(its, again);
  }

  async function driveTo(stand: PlaybackTarget, its: LoadedLessonRun, open: Open = again): Promise<string> {
    const mine = ++turn;
    const isWanted = () => mine === turn;
    const moment = momentIn(its, stand.to);
    const isOther = stand.run !== run;
    [run, line] = [stand.run, its];
    const problem = isOther ? await opened(its, open) : moment !== null ? await returnTo(its) : '';
    if (problem !== '' || !isWanted()) return problem;
    held = momentIn(its, stand.limit);
    if (isOnLine()) await control.hold(held);
    const from = momentIn(its, stand.from);
    if (isWanted() && from !== null && !isAtMoment(getState(), from)) await control.jumpTo(from);
    if (!isWanted() || (moment !== null && !(await stands(moment, stand.mode, isWanted)))) return '';
    if (isWanted()) arrived();
    return '';
  }

  /** False where the reader has left the line on the way: then he says when to go on. */
  async function stands(moment: Moment, how: PlaybackTarget['mode'], isWanted: () => boolean): Promise<boolean> {
    const { events, clock } = getState();
    if (isAtMoment({ events, clock }, moment)) return true;
    const isAhead = isBefore({ events, now: clock }, moment);
    if (how !== 'jump' && isAhead && (await control.playTo(moment, how))) return true;
    // Another worker has taken its place meanwhile, or the run stands beyond.
    return isWanted() && isOnLine() && control.jumpTo(moment);
  }

  function stop(): void {
    turn++;
    run = '';
    line = held = null;
  }

  async function locateMarker(place: RunMarker): Promise<Moment | null> {
    const its = line;
    if (its === null || (await returnTo(its)) !== '') return null;
    return momentIn(its, place);
  }

  return { driveTo, locateMarker, stop };
}

const momentIn = (line: LoadedLessonRun, place: RunMarker | null): Moment | null =>
  place === null ? null : (line.momentOf(place) ?? null);
