/** What is shown, as the part of an address from behind `#` on: the readable form where there is one, else the run itself. */
import {
  GAME_PATH,
  writeClusterLink,
  writeExperimentLink,
  writeLessonLink,
  writeCatalogLink,
  writeScenarioLink,
} from '../../../formats/link/readable/writer.ts';
import type { LinkViewState, SharedRun } from '../../../formats/link/types.ts';
import type { StoredBranches, Moment } from '../../../history/index.ts';
import { defaultRun, optionValuesOf, presetOf, type Run } from '../../../sim/index.ts';
import { deepEqual } from '../deep-equal.ts';
import type { LessonState } from '../lessons/state.ts';
import type { QueryActions } from '../run/queries.ts';
import type { RunState } from '../run/state.ts';
import type { Scenarios } from '../scenarios/scenarios.ts';
import type { ViewState } from '../view/state.ts';
import { getStoryUpToQuestion, getSharedStory } from './shared-story.ts';
import { toViewParams } from './view-params.ts';

type State = ViewState & RunState & LessonState;

/**
 * Where whoever opens a link begins; `step`: at that of the open lesson, with its text and its question; `question`: at
 * the one that the scenario asks here, without its answer and without anything that comes later.
 */
export type LinkStart = 'step' | 'question' | 'moment' | 'start' | 'blank';

/** What is to be said of it. */
interface LinkSource {
  /** Its run is there. */
  readonly state: State;
  /** All branches, where there are several. */
  readonly branches: StoredBranches | null;
  readonly opensAt: LinkStart;
}

/** All servers have started, and nothing else has happened. */
const startOf = ({ options }: Run): Moment => ({ events: options.servers, now: 0 });

/** The lesson that is open, the list of them, the experiment or the game, without the `#`; null where the run itself is what is shown. */
export function writePageHash({ page, lesson }: Pick<State, 'page' | 'lesson'>): string | null {
  if (page === 'lessons') return writeCatalogLink().slice(1);
  if (page === 'game') return GAME_PATH;
  if (page === 'experiment') return writeExperimentLink().slice(1);
  return lesson?.link ?? stepHash(lesson)?.slice(1) ?? null;
}

/** The step of the lesson that is open; null for one that has no address. */
function stepHash(lesson: State['lesson']): string | null {
  if (lesson === null || lesson.fromScenario) return null;
  const { id, steps } = lesson.lesson;
  return writeLessonLink(id, steps[lesson.position.step]!.id);
}

/** Returns the hash of a link to the run, without the `#`. */
export type RunHashWriter = (source: LinkSource) => Promise<string>;

interface Dependencies {
  readonly queries: Pick<QueryActions, 'fetchEvent'>;
  readonly scenarios: Pick<Scenarios, 'loadResult'>;
}

export function createRunHashWriter({ queries, scenarios }: Dependencies): RunHashWriter {
  async function runHash({ state, branches, opensAt }: LinkSource): Promise<string> {
    const { run, events, clock, takenNow, end, scenario } = state;
    const start = startOf(run!);
    const isStart = opensAt === 'start' || (clock === 0 && events <= start.events);
    const seen = toViewParams(state);
    // What is selected at this moment is not there at the start.
    const look = opensAt === 'start' ? pickView(seen) : seen;
    if (state.branches.length < 2) {
      const fresh = isStart && deepEqual(look, {}) ? freshHash(run!) : null;
      if (fresh !== null) return fresh;
      const place = isStart ? null : { at: clock, taken: takenNow };
      if (await isScripted(state)) return writeScenarioLink(scenario!.name, place, look);
    }
    const moment = isStart ? start : { events, now: clock };
    return writeRun({ run: run!, branches, moment, end, look, title: scenario?.title ?? '', ...getSharedStory(state) });
  }

  /** The run up to the question that stands, and nothing that came later; as it is shown where none stands. */
  async function questionHash(state: State): Promise<string> {
    const story = getStoryUpToQuestion(state);
    const asked = story?.at(-1);
    if (!story || !asked) return runHash({ state, branches: null, opensAt: 'moment' });
    const { moment } = asked;
    const taken = await takenAt(moment);
    const commands = state.run!.commands.filter(
      ({ at, after }) => at < moment.now || (at === moment.now && after < taken),
    );
    const run = { ...state.run!, commands };
    return writeRun({ run, branches: null, moment, end: moment, look: {}, title: state.scenario?.title ?? '', story });
  }

  /** How many events had been taken at the very instant of a moment. */
  async function takenAt({ events, now }: Moment): Promise<number> {
    let taken = 0;
    while (taken < events && (await queries.fetchEvent(events - 1 - taken))?.at === now) taken++;
    return taken;
  }

  /** Whether it is a scenario of the library to which nothing was done. */
  async function isScripted({ scenario, run }: State): Promise<boolean> {
    if (scenario === null || scenario.name === '') return false;
    const performance = await scenarios.loadResult(scenario.name);
    return performance !== null && deepEqual(performance.run, run);
  }

  return async (shared) => {
    const { opensAt, state } = shared;
    if (opensAt === 'question') return (await questionHash(shared.state)).slice(1);
    const step = opensAt === 'step' ? stepHash(state.lesson) : null;
    const hash = step ?? (opensAt === 'blank' ? blankHash(state.run!) : runHash(shared));
    return (await hash).slice(1);
  };
}

/** A run as a text of its own: what writes it comes when there is one to write. */
const writeRun = async (shared: SharedRun): Promise<string> =>
  (await import('../../../formats/link/writer.ts')).writeRunLink(shared);

/** The cluster before anything was done to it. */
function blankHash({ initial: _, ...rest }: Run): Promise<string> {
  const run = { ...rest, commands: [] };
  const fresh = freshHash(run);
  if (fresh !== null) return Promise.resolve(fresh);
  return writeRun({ run, branches: null, moment: startOf(run), end: startOf(run), look: {}, title: '' });
}

/** The link of a cluster to which nothing was done and nothing was set but a preset; null for any other. */
function freshHash(run: Run): string | null {
  const { seed, options } = run;
  const preset = presetOf(optionValuesOf(run))?.id;
  return deepEqual(run, defaultRun(seed, options.servers, preset))
    ? writeClusterLink(seed, options.servers, preset)
    : null;
}
const pickView = ({ view }: LinkViewState): LinkViewState => (view === undefined ? {} : { view });
