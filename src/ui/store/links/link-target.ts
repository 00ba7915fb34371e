/**
 * Resolves a link to the run, lesson or page that it opens. A story is the list of notes and questions that
 * accompanies a run.
 */
import type { LinkedQuestion } from '../../../content/lessons/from-scenario.ts';
import { CORE_COURSE_ID } from '../../../content/lessons/next-lesson.ts';
import type { ParsedLink, LinkViewState, PageLinkTarget, SharedRun } from '../../../formats/link/index.ts';
import { PLAN_SECTION_PREFIX } from '../../../formats/link/page-paths.ts';
import { readLink } from '../../../formats/link/reader.ts';
import { closestMatch } from '../../../formats/scenario/values/suggestions.ts';
import { defaultRun, SIMULATOR_VERSION } from '../../../sim/index.ts';
import { deepEqual } from '../deep-equal.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { LessonPlayer } from '../lessons/lesson-player.ts';
import type { PreviousRun } from '../lifecycle/previous-run.ts';
import { DEFAULT_SEED } from '../run/demo-run.ts';
import { endsOnManualClock } from '../run/position.ts';
import type { OpenScenario, RunState } from '../run/state.ts';
import { FIRST_BRANCH, type StoredRun, toStoredRun } from '../run/stored-run.ts';
import { loadLibrary } from '../scenarios/library.ts';
import type { Scenarios } from '../scenarios/scenarios.ts';
import type { ViewState } from '../view/state.ts';
import { linkText } from './text.ts';

export type LinkTarget =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'problem'; readonly problem: string }
  /** `contents` is what the link puts on the page, such as a log puzzle, and `warning` is a notice or ''. */
  | {
      readonly kind: 'page';
      readonly page: PageLinkTarget['page'];
      readonly section: string;
      readonly contents: Partial<ViewState> | null;
      readonly warning: string;
    }
  /** A lesson opens itself. `isFirstLink` is true on page load. `open` resolves with '', or with an error message. */
  | { readonly kind: 'lesson'; readonly open: (isFirstLink: boolean) => Promise<string> }
  | {
      readonly kind: 'run';
      readonly storedRun: StoredRun;
      /** The view state from the link; null to keep the current view. */
      readonly viewState: LinkViewState | null;
      /** Returns the notice to show once the run is open, or '' for none. */
      readonly getNotice: (position: Pick<RunState, 'clock' | 'eventsAtCurrentTime'>) => string;
      /** The part of the notice that even an embed must show. */
      readonly warning: string;
    };

interface Dependencies {
  readonly environment: Pick<StoreEnvironment, 'getHash'>;
  readonly previousRun: PreviousRun;
  readonly scenarios: Pick<Scenarios, 'loadRun'>;
  readonly lessons: Pick<LessonPlayer, 'openAt' | 'openLinkedQuestion'>;
}

export type LinkResolver = (hash: string) => Promise<LinkTarget>;

export function createLinkResolver({ environment, previousRun, scenarios, lessons }: Dependencies): LinkResolver {
  async function readRun({ sharedRun }: Extract<ParsedLink, { kind: 'run' }>): Promise<LinkTarget> {
    const { run, branches, moment, end, viewState, title } = sharedRun;
    const { simulatorVersion } = run;
    const question = getLinkedQuestion(sharedRun);
    if (question !== null) {
      const link = environment.getHash();
      return {
        kind: 'lesson',
        open: (isFirstLink) =>
          lessons.openLinkedQuestion(question, link, isFirstLink ? 'initialLoad' : 'keepHistoryEntry'),
      };
    }
    const storedRun: StoredRun = {
      // This version of the simulator replays the run. The notice warns if the link came from another version.
      run: { ...run, simulatorVersion: SIMULATOR_VERSION },
      at: moment.now,
      events: moment.events,
      recordedEnd: end,
      branch: branches?.shownId ?? FIRST_BRANCH,
      branches,
      bookmarks: [],
      scenario: await scenarioOf(sharedRun, scenarios),
    };
    const isOtherVersion = simulatorVersion !== SIMULATOR_VERSION;
    const warning = isOtherVersion ? linkText.otherVersion(simulatorVersion, SIMULATOR_VERSION) : '';
    const getNotice = ({ clock }: Pick<RunState, 'clock'>) =>
      `${linkText.shared(title, run.commands.length, clock)} ${warning}`.trimEnd();
    return { kind: 'run', storedRun, viewState, getNotice, warning };
  }

  return async (hash) => {
    const link = await readLink(hash);
    switch (link.kind) {
      case 'none':
        return { kind: 'nothing' };
      case 'unreadable':
        return { kind: 'problem', problem: link.problem };
      case 'cluster': {
        const { seed = DEFAULT_SEED, servers, preset } = link;
        const storedRun = toStoredRun(defaultRun(seed, servers, preset));
        return { kind: 'run', storedRun, viewState: null, getNotice: () => '', warning: '' };
      }
      case 'page':
        return readPage(link);
      case 'lesson': {
        const { lesson, step } = link;
        return {
          kind: 'lesson',
          open: (isFirstLink) => lessons.openAt(lesson, step, isFirstLink ? 'initialLoad' : 'keepHistoryEntry'),
        };
      }
      case 'run':
        return withSavedExtras(await readRun(link), previousRun);
      case 'scenario':
        return withSavedExtras(await readScenario(link, scenarios), previousRun);
    }
  };
}

const CORE_COURSE_LINK = new RegExp(`^${PLAN_SECTION_PREFIX}${CORE_COURSE_ID}($|[?&/])`, 'i');

async function readPage({ page, section, logPuzzle, modelCheck }: PageLinkTarget): Promise<LinkTarget> {
  const target = { kind: 'page', page, section, warning: '' } as const;
  // Teachers assign the core course's link to students, who take the course on Learn.
  if (page === 'teach' && CORE_COURSE_LINK.test(section))
    return { ...target, page: 'learn', section: CORE_COURSE_ID, contents: null };
  if (logPuzzle) return { ...target, contents: { logPuzzle, logEditorSize: logPuzzle.servers.length } };
  if (page !== 'modelChecker') return { ...target, contents: null };
  if (!modelCheck) return { ...target, contents: { modelCheckPreset: {}, shownModelCheck: null } };
  const result = (await import('./model-check-link.ts')).readPreset(modelCheck);
  if (!result.ok) return { kind: 'problem', problem: linkText.cannotOpen(result.problem) };
  const version = modelCheck.startInRun?.run.simulatorVersion ?? SIMULATOR_VERSION;
  const warning = version === SIMULATOR_VERSION ? '' : linkText.otherVersion(version, SIMULATOR_VERSION);
  return { ...target, contents: { modelCheckPreset: result.preset, shownModelCheck: result.preset }, warning };
}

/** Returns the question for the recipient, if the story ends with one that has no answer marked as correct. */
function getLinkedQuestion({ run, title, story }: SharedRun): LinkedQuestion | null {
  if (typeof story !== 'object' || story.at(-1)?.question?.answers.some(({ right }) => right) !== false) return null;
  return { title, run: { ...run, simulatorVersion: SIMULATOR_VERSION }, story };
}

async function scenarioOf(
  { run, branches, title, story = [] }: SharedRun,
  scenarios: Dependencies['scenarios'],
): Promise<OpenScenario | null> {
  // A string is the name of a library scenario.
  if (typeof story === 'string') {
    const libraryScenario = (await scenarios.loadRun(story))?.scenario;
    if (libraryScenario) return libraryScenario;
  } else if (story.length > 0) {
    const steps = story.map((step, index) => ({ ...step, index }));
    // The story in a link belongs to the branch that the link shows.
    const branch = branches?.shownId ?? FIRST_BRANCH;
    // A linked scenario has no library name and no source text.
    return { name: '', title, story: steps, commands: run.commands, text: '', branch };
  }
  return title === '' ? null : { name: '', title, story: [], commands: [], text: '' };
}

async function readScenario(
  { name, position: linkPosition, viewState }: Extract<ParsedLink, { kind: 'scenario' }>,
  scenarios: Dependencies['scenarios'],
): Promise<LinkTarget> {
  const storedRun = await scenarios.loadRun(name);
  if (storedRun === null) {
    const { cards } = await loadLibrary();
    const names = cards.map((card) => card.name);
    return { kind: 'problem', problem: linkText.noScenario(name, closestMatch(name, names)) };
  }
  const title = storedRun.scenario?.title ?? name;
  if (linkPosition === null)
    return {
      kind: 'run',
      storedRun,
      viewState,
      getNotice: () => linkText.scenario(title, storedRun.at),
      warning: '',
    };
  const { events: _, ...rest } = storedRun;
  const end = storedRun.recordedEnd.now;
  // A run continues past the scenario's last step, unless its clock is manual, so that the user picks each event.
  const isPastEnd = linkPosition.at > end && endsOnManualClock(storedRun.run);
  const positionedRun: StoredRun = isPastEnd
    ? { ...rest, at: end, events: storedRun.recordedEnd.events }
    : { ...rest, ...linkPosition };
  const getNotice = ({ clock, eventsAtCurrentTime }: Pick<RunState, 'clock' | 'eventsAtCurrentTime'>): string => {
    if (isPastEnd) return linkText.beyondEnd(title, clock, linkPosition.at);
    const hasFewerEvents = clock === linkPosition.at && eventsAtCurrentTime < linkPosition.eventsAtTime;
    return hasFewerEvents
      ? linkText.fewerEvents(title, clock, eventsAtCurrentTime, linkPosition.eventsAtTime)
      : linkText.scenario(title, clock);
  };
  return { kind: 'run', storedRun: positionedRun, viewState, getNotice, warning: '' };
}

/** If the link is for the saved run, as after a reload, adds the bookmarks and the scenario that links leave out. */
function withSavedExtras(target: LinkTarget, previousRun: PreviousRun): LinkTarget {
  if (target.kind !== 'run') return target;
  const savedRun = previousRun.get();
  const isSameRun =
    savedRun !== null &&
    deepEqual(savedRun.run, target.storedRun.run) &&
    sameBranches(savedRun.branches, target.storedRun.branches);
  if (!isSameRun) return target;
  previousRun.discard();
  const { bookmarks, scenario } = savedRun;
  return {
    ...target,
    storedRun: { ...target.storedRun, bookmarks, scenario: scenario ?? target.storedRun.scenario },
    getNotice: () => '',
  };
}

/** Checks only that both runs have branch data, or that neither does. */
const sameBranches = (a: unknown, b: unknown) => (a === null) === (b === null);
