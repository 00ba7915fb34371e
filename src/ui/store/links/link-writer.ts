/** Builds the URL hash for the current state: a short readable form if there is one, and otherwise the encoded run. */
import { writeClusterLink, writeScenarioLink } from '../../../formats/link/readable/writer.ts';
import { writePageLink } from '../../../formats/link/page-paths.ts';
import type { LinkViewState, SharedRun } from '../../../formats/link/types.ts';
import type { StoredBranches, Moment } from '../../../history/index.ts';
import { defaultRun, optionValuesOf, presetOf, type Run } from '../../../sim/index.ts';
import { deepEqual } from '../deep-equal.ts';
import type { LessonState } from '../lessons/state.ts';
import type { QueryActions } from '../run/queries.ts';
import type { RunState } from '../run/state.ts';
import type { Scenarios } from '../scenarios/scenarios.ts';
import type { ViewState } from '../view/state.ts';
import { loadRunEncoder, stepHash } from './linked-state.ts';
import { getStoryUpToQuestion, getSharedStory } from './shared-story.ts';
import { toViewParams } from './view-params.ts';

type State = ViewState & RunState & LessonState;

/**
 * Where a link opens. `question` is the scenario's current question, without its answer or any later events.
 * `moment` is the current position in the run. `page` is the open page instead of the run.
 */
export type LinkStart = 'page' | 'lessonStep' | 'question' | 'moment' | 'start' | 'withoutCommands';

interface LinkSource {
  /** `state.run` must not be null. */
  readonly state: State;
  /** All branches, or null if there is only one. */
  readonly branches: StoredBranches | null;
  readonly opensAt: LinkStart;
}

/** The moment when all servers have started and nothing else has happened. */
const startOf = ({ options }: Run): Moment => ({ events: options.servers, now: 0 });

/** Returns the hash of the open page and its contents, or null on the Playground. */
async function pageHash({ page, pageSection, logPuzzle, shownModelCheck }: State): Promise<string | null> {
  if (page === 'logEditor' && logPuzzle)
    return (await import('../../../formats/link/pages/log-puzzle.ts')).writeLogPuzzleLink(logPuzzle);
  if (page === 'modelChecker' && shownModelCheck?.start)
    return (await import('./model-check-link.ts')).writePresetLink(shownModelCheck);
  return page === 'run' ? null : writePageLink(page, pageSection);
}

/** Returns the hash of a link to the run, without the `#`. */
export type RunHashWriter = (source: LinkSource) => Promise<string>;

interface Dependencies {
  readonly queries: Pick<QueryActions, 'fetchEvent'>;
  readonly scenarios: Pick<Scenarios, 'loadResult'>;
}

export function createRunHashWriter({ queries, scenarios }: Dependencies): RunHashWriter {
  async function runHash({ state, branches, opensAt }: LinkSource): Promise<string> {
    const { run, eventCount, clock, eventsAtNow: eventsAtCurrentTime, recordedEnd, scenario } = state;
    const start = startOf(run!);
    const isStart = opensAt === 'start' || (clock === 0 && eventCount <= start.events);
    const viewParams = toViewParams(state);
    // The current selection may not exist at the start of the run.
    const viewState = opensAt === 'start' ? pickView(viewParams) : viewParams;
    if (state.branches.length < 2) {
      const shortHash = isStart && deepEqual(viewState, {}) ? shortClusterHash(run!) : null;
      if (shortHash !== null) return shortHash;
      // `taken` distinguishes positions that have the same time.
      const position = isStart ? null : { at: clock, taken: eventsAtCurrentTime };
      if (await isUnmodifiedScenario(state)) return writeScenarioLink(scenario!.name, position, viewState);
    }
    const moment = isStart ? start : { events: eventCount, now: clock };
    return writeRun({
      run: run!,
      branches,
      moment,
      end: recordedEnd,
      viewState,
      title: scenario?.title ?? '',
      ...getSharedStory(state),
    });
  }

  /** Encodes the run only up to the current question. Without a question, links to the current moment. */
  async function questionHash(state: State): Promise<string> {
    const story = getStoryUpToQuestion(state);
    const lastStep = story?.at(-1);
    if (!story || !lastStep) return runHash({ state, branches: null, opensAt: 'moment' });
    const { moment } = lastStep;
    const eventsAtSameTime = await countEventsAt(moment);
    const commands = state.run!.commands.filter(
      ({ at, after: eventsBeforeCommand }) =>
        at < moment.now || (at === moment.now && eventsBeforeCommand < eventsAtSameTime),
    );
    const run = { ...state.run!, commands };
    return writeRun({
      run,
      branches: null,
      moment,
      end: moment,
      viewState: {},
      title: state.scenario?.title ?? '',
      story,
    });
  }

  /** Counts the events up to this moment that happened at exactly its time. */
  async function countEventsAt({ events, now }: Moment): Promise<number> {
    let eventsAtSameTime = 0;
    while (eventsAtSameTime < events && (await queries.fetchEvent(events - 1 - eventsAtSameTime))?.at === now)
      eventsAtSameTime++;
    return eventsAtSameTime;
  }

  /** Whether the run is an unmodified library scenario. */
  async function isUnmodifiedScenario({ scenario, run }: State): Promise<boolean> {
    if (scenario === null || scenario.name === '') return false;
    const result = await scenarios.loadResult(scenario.name);
    return result !== null && deepEqual(result.run, run);
  }

  return async (source) => {
    const { opensAt, state } = source;
    if (opensAt === 'question') return (await questionHash(source.state)).slice(1);
    const step = opensAt === 'lessonStep' ? stepHash(state.lesson) : null;
    const page = opensAt === 'page' ? await pageHash(state) : null;
    const hash = step ?? page ?? (opensAt === 'withoutCommands' ? hashWithoutCommands(state.run!) : runHash(source));
    return (await hash).slice(1);
  };
}

/** Encodes a whole run. The encoder is loaded on first use. */
const writeRun = async (sharedRun: SharedRun): Promise<string> => (await loadRunEncoder()).writeRunLink(sharedRun);

/** Returns the hash of the same cluster without commands or starting logs. */
function hashWithoutCommands({ initial: _, ...rest }: Run): Promise<string> {
  const run = { ...rest, commands: [] };
  const shortHash = shortClusterHash(run);
  if (shortHash !== null) return Promise.resolve(shortHash);
  return writeRun({ run, branches: null, moment: startOf(run), end: startOf(run), viewState: {}, title: '' });
}

/**
 * Returns the short cluster link if the run differs from the default only by seed, size and preset, and otherwise null.
 */
function shortClusterHash(run: Run): string | null {
  const { seed, options } = run;
  const preset = presetOf(optionValuesOf(run))?.id;
  return deepEqual(run, defaultRun(seed, options.servers, preset))
    ? writeClusterLink(seed, options.servers, preset)
    : null;
}
const pickView = ({ view }: LinkViewState): LinkViewState => (view === undefined ? {} : { view });
