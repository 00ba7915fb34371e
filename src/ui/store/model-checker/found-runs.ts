/** What is done with a run that was found, or played by hand: it is shown in the page, or given to others. */
import { writeRunLink } from '../../../formats/link/writer.ts';
import { STORY_LIMITS } from '../../../formats/scenario/file/limits.ts';
import { isBefore, type Moment } from '../../../history/index.ts';
import type { RunDiagram, ModelCheckStart } from '../../../workers/model-checker/protocol.ts';
import type { Actions } from '../app-store.ts';
import { deepEqual } from '../deep-equal.ts';
import { whyNoCommand } from '../lessons/restrictions.ts';
import type { LessonState } from '../lessons/state.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Player } from '../playback/player.ts';
import type { RunState } from '../run/state.ts';
import { toStoredRun } from '../run/stored-run.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';

export interface TitledFoundRun {
  readonly start: ModelCheckStart;
  readonly run: RunDiagram;
  readonly title: string;
}

export interface FoundRunActions {
  /** As a branch where it begins in the run that is shown, else as a run of its own. The answer is '' or why not. */
  play(found: TitledFoundRun): Promise<string>;
  /** As a run of its own in front of a class, one step at a time. The answer is '' or why not. */
  present(found: TitledFoundRun): Promise<string>;
  /** It opens before the first step, and tells each of them. */
  fetchLink(found: TitledFoundRun): Promise<string>;
}

/** The run may be saved as a scenario file. */
const fitted = (title: string): string =>
  title.length > STORY_LIMITS.title ? `${title.slice(0, STORY_LIMITS.title - 1)}…` : title;
const endOf = ({ start, steps }: RunDiagram): Moment => steps.at(-1)?.end ?? start;
/** `opening`: what is said at the start, before the first step. */
function storyOf({ start, steps }: RunDiagram, opening = '') {
  const notes = steps.map(({ end, description }) => ({ moment: end, note: `${description}.` }));
  if (opening !== '') notes.unshift({ moment: start, note: opening });
  return notes.map((note, index) => ({ index, ...note, question: null }));
}

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LessonState>;
  readonly player: Pick<Player, 'move'>;
  readonly runs: Pick<Runs, 'switchToPrepared'>;
  readonly actions: Pick<Actions, 'getShareBaseUrl' | 'play' | 'present' | 'select' | 'setPage' | 'setPhoneView'>;
}

export function createFoundRuns({ store, player, runs, actions }: Dependencies): FoundRunActions {
  const { getState } = store;
  const seek = (moment: Moment) => player.move({ type: 'seek', to: { kind: 'moment', moment } });

  async function branchOff(from: Moment, { run, title }: TitledFoundRun): Promise<string> {
    const refused = whyNoCommand(getState());
    if (refused !== '') return refused;
    await seek(from);
    const reply = await player.move({ type: 'addBranch', name: title, commands: run.added, end: endOf(run) });
    if (!reply?.ok) return reply?.error.message ?? storeText.workerGone;
    await seek(run.start);
    return '';
  }

  function open({ run: drawn, title }: TitledFoundRun, opening = ''): Promise<string> {
    const { run, start } = drawn;
    const scenario = { name: '', title: fitted(title), story: storyOf(drawn, opening), acts: run.commands, text: '' };
    return runs.switchToPrepared({
      ...toStoredRun(run),
      at: start.now,
      events: start.events,
      known: endOf(drawn),
      scenario,
    });
  }

  function turnToRun(): void {
    actions.select({ kind: 'none' });
    actions.setPhoneView('stage');
    actions.setPage('run');
  }

  return {
    async play(found) {
      const { start } = found;
      const { run, end, reducedMotion } = getState();
      const isHere = start.kind === 'moment' && deepEqual(start.run, run) && !isBefore(end, start.moment);
      const problem = await (isHere ? branchOff(start.moment, found) : open(found));
      if (problem !== '') return problem;
      turnToRun();
      if (!reducedMotion) actions.play();
      return '';
    },
    async present(found) {
      // A branch has no steps of its own to tell.
      const problem = await open(found, found.title);
      if (problem !== '') return problem;
      turnToRun();
      actions.present();
      return '';
    },
    async fetchLink({ run, title }) {
      const shared = {
        run: run.run,
        branches: null,
        moment: run.start,
        end: endOf(run),
        look: {},
        title: fitted(title),
        story: storyOf(run),
      };
      return actions.getShareBaseUrl() + (await writeRunLink(shared));
    },
  };
}
