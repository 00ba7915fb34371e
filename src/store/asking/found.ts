/** What is done with a run that was found, or played by hand: it is shown in the page, or given to others. */
import { writeRun } from '../../address/write.ts';
import type { DrawnRun, Start } from '../../questions/worker/protocol.ts';
import { MOST } from '../../scenarios/format/limits.ts';
import { isBefore, type Moment } from '../../sim/index.ts';
import { isSame } from '../address/same.ts';
import { whyNoAct } from '../lessons/refusing.ts';
import type { Parts } from '../parts.ts';
import { atStart } from '../run/runs.ts';
import { words } from '../words.ts';

export interface Found {
  readonly start: Start;
  readonly run: DrawnRun;
  readonly title: string;
}

export interface FoundActions {
  /** As a branch where it begins in the run that is shown, else as a run of its own. The answer is '' or why not. */
  play(found: Found): Promise<string>;
  /** As a run of its own in front of a class, one step at a time. The answer is '' or why not. */
  present(found: Found): Promise<string>;
  /** It opens before the first step, and tells each of them. */
  fetchLink(found: Found): Promise<string>;
}

/** The run may be saved as a scenario file. */
const fitted = (title: string): string => (title.length > MOST.title ? `${title.slice(0, MOST.title - 1)}…` : title);
const endOf = ({ start, steps }: DrawnRun): Moment => steps.at(-1)?.end ?? start;
/** `opening`: what is said at the start, before the first step. */
function storyOf({ start, steps }: DrawnRun, opening = '') {
  const notes = steps.map(({ end, says }) => ({ moment: end, note: `${says}.` }));
  if (opening !== '') notes.unshift({ moment: start, note: opening });
  return notes.map((note, index) => ({ index, ...note, question: null }));
}

export function createFound(parts: Parts): FoundActions {
  const { getState } = parts.store;
  const seek = (moment: Moment) => parts.player.move({ type: 'seek', to: { kind: 'moment', moment } });

  async function branchOff(from: Moment, { run, title }: Found): Promise<string> {
    const refused = whyNoAct(getState());
    if (refused !== '') return refused;
    await seek(from);
    const answer = await parts.player.move({ type: 'follow', name: title, commands: run.added, end: endOf(run) });
    if (answer?.type !== 'frame') return answer?.type === 'failed' ? answer.problem.message : words.workerGone;
    await seek(run.start);
    return '';
  }

  function open({ run: drawn, title }: Found, opening = ''): Promise<string> {
    const { run, start } = drawn;
    const scenario = { name: '', title: fitted(title), story: storyOf(drawn, opening), acts: run.commands, text: '' };
    return parts.runs.visitWhole({
      ...atStart(run),
      at: start.now,
      events: start.events,
      known: endOf(drawn),
      scenario,
    });
  }

  function turnToRun(): void {
    parts.actions.select({ kind: 'none' });
    parts.actions.setPhoneView('stage');
    parts.actions.setPage('run');
  }

  return {
    async play(found) {
      const { start } = found;
      const { run, end, reducedMotion } = getState();
      const isHere = start.kind === 'moment' && isSame(start.run, run) && !isBefore(end, start.moment);
      const problem = await (isHere ? branchOff(start.moment, found) : open(found));
      if (problem !== '') return problem;
      turnToRun();
      if (!reducedMotion) parts.actions.play();
      return '';
    },
    async present(found) {
      // A branch has no steps of its own to tell.
      const problem = await open(found, found.title);
      if (problem !== '') return problem;
      turnToRun();
      parts.actions.present();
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
      return parts.actions.addressForOthers() + (await writeRun(shared));
    },
  };
}
