/** What an address asks for, as a run that can be opened. */
import type { LinkedQuestion } from '../../../content/lessons/from-scenario.ts';
import type { ParsedLink, LinkViewState, SharedRun } from '../../../formats/link/index.ts';
import { closestMatch } from '../../../formats/scenario/values/suggestions.ts';
import { defaultRun, SIMULATOR_VERSION } from '../../../sim/index.ts';
import { deepEqual } from '../deep-equal.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { LessonPlayer } from '../lessons/lesson-player.ts';
import type { PreviousRun } from '../lifecycle/previous-run.ts';
import type { PageActions } from '../playback/pages.ts';
import { endsOnManualClock } from '../run/position.ts';
import type { OpenScenario, RunState } from '../run/state.ts';
import { FIRST_BRANCH, type StoredRun, toStoredRun } from '../run/stored-run.ts';
import { loadLibrary } from '../scenarios/library.ts';
import type { Scenarios } from '../scenarios/scenarios.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import { linkText } from './text.ts';

/** The run of a bare address: its first timer runs out soon and its first election is won at once. */
export const DEFAULT_SEED = 1;

export type LinkTarget =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'problem'; readonly problem: string }
  /** Lessons open themselves; the answer is '' or why they cannot be opened. */
  | { readonly kind: 'lesson'; readonly open: (first: boolean) => Promise<string> }
  | {
      readonly kind: 'run';
      readonly stored: StoredRun;
      /** Null: as it is. */
      readonly look: LinkViewState | null;
      /** Told of it as it is shown then. */
      readonly says: (shown: Pick<RunState, 'clock' | 'takenNow'>) => string;
      /** Of that, what must be said even where there is little room. */
      readonly warns: string;
    };

interface Dependencies {
  readonly store: SliceStore<ViewState>;
  readonly environment: Pick<StoreEnvironment, 'getHash'>;
  readonly pages: Pick<PageActions, 'setPage'>;
  readonly previousRun: PreviousRun;
  readonly scenarios: Pick<Scenarios, 'loadRun'>;
  readonly lessons: Pick<LessonPlayer, 'openAt' | 'openLinkedQuestion'>;
}

/** `first` is true for the link that the page was loaded with. `openDefault` opens the run of an empty link. */
export type LinkResolver = (
  link: ParsedLink,
  first: boolean,
  openDefault: () => Promise<string>,
) => Promise<LinkTarget>;

export function createLinkResolver({
  store,
  environment,
  pages,
  previousRun,
  scenarios,
  lessons,
}: Dependencies): LinkResolver {
  async function readRun({ shared }: Extract<ParsedLink, { kind: 'run' }>): Promise<LinkTarget> {
    const { run, branches, moment, end, look, title } = shared;
    const { simulatorVersion } = run;
    const asked = askedBy(shared);
    if (asked !== null && !store.getState().embedded) {
      const link = environment.getHash();
      return { kind: 'lesson', open: (first) => lessons.openLinkedQuestion(asked, link, first ? 'first' : 'there') };
    }
    const stored: StoredRun = {
      // It is this simulator that plays it, and it says so.
      run: { ...run, simulatorVersion: SIMULATOR_VERSION },
      at: moment.now,
      events: moment.events,
      known: end,
      branch: branches?.shown ?? FIRST_BRANCH,
      branches,
      bookmarks: [],
      scenario: await scenarioOf(shared, scenarios),
    };
    const differs = simulatorVersion !== SIMULATOR_VERSION;
    const warns = differs ? linkText.otherVersion(simulatorVersion, SIMULATOR_VERSION) : '';
    const says = ({ clock }: Pick<RunState, 'clock'>) =>
      `${linkText.shared(title, run.commands.length, clock)} ${warns}`.trimEnd();
    return { kind: 'run', stored, look, says, warns };
  }

  return async (link, first, openDefault) => {
    switch (link.kind) {
      case 'none':
        return { kind: 'nothing' };
      case 'unreadable':
        return { kind: 'problem', problem: link.problem };
      case 'cluster': {
        const { seed = DEFAULT_SEED, servers, preset } = link;
        const stored = toStoredRun(defaultRun(seed, servers, preset));
        return { kind: 'run', stored, look: null, says: () => '', warns: '' };
      }
      case 'lessons':
      case 'experiment':
      case 'game':
        return {
          kind: 'lesson',
          async open(first) {
            const problem = first ? await openDefault() : '';
            pages.setPage(link.kind);
            return problem;
          },
        };
      case 'lesson': {
        const { lesson, step } = link;
        return { kind: 'lesson', open: (first) => lessons.openAt(lesson, step, first ? 'first' : 'there') };
      }
      case 'run': {
        const read = await readRun(link);
        return first ? continued(read, previousRun) : read;
      }
      case 'scenario': {
        const read = await readScenario(link, scenarios);
        return first ? continued(read, previousRun) : read;
      }
    }
  };
}

/** A question whose answer stays with whoever asks comes last, and nothing of the run lies beyond it. */
function askedBy({ run, title, story }: SharedRun): LinkedQuestion | null {
  if (typeof story !== 'object' || story.at(-1)?.question?.answers.some(({ right }) => right) !== false) return null;
  return { title, run: { ...run, simulatorVersion: SIMULATOR_VERSION }, story };
}

async function scenarioOf(
  { run, branches, title, story = [] }: SharedRun,
  scenarios: Dependencies['scenarios'],
): Promise<OpenScenario | null> {
  if (typeof story === 'string') {
    const known = (await scenarios.loadRun(story))?.scenario;
    if (known) return known;
  } else if (story.length > 0) {
    const steps = story.map((step, index) => ({ ...step, index }));
    // It is the branch that is shown whose story travels.
    const branch = branches?.shown ?? FIRST_BRANCH;
    return { name: '', title, story: steps, acts: run.commands, text: '', branch };
  }
  return title === '' ? null : { name: '', title, story: [], acts: [], text: '' };
}

async function readScenario(
  { name, place, look }: Extract<ParsedLink, { kind: 'scenario' }>,
  scenarios: Dependencies['scenarios'],
): Promise<LinkTarget> {
  const stored = await scenarios.loadRun(name);
  if (stored === null) {
    const { cards } = await loadLibrary();
    const names = cards.map((card) => card.name);
    return { kind: 'problem', problem: linkText.noScenario(name, closestMatch(name, names)) };
  }
  const title = stored.scenario?.title ?? name;
  if (place === null) return { kind: 'run', stored, look, says: () => linkText.scenario(title, stored.at), warns: '' };
  const { events: _, ...rest } = stored;
  const end = stored.known.now;
  // Where time passes by itself, the run goes on behind its last step.
  const isBeyond = place.at > end && endsOnManualClock(stored.run);
  const standing: StoredRun = isBeyond ? { ...rest, at: end, events: stored.known.events } : { ...rest, ...place };
  const says = ({ clock, takenNow }: Pick<RunState, 'clock' | 'takenNow'>): string => {
    if (isBeyond) return linkText.beyondEnd(title, clock, place.at);
    const isShort = clock === place.at && takenNow < place.taken;
    return isShort ? linkText.fewerEvents(title, clock, takenNow, place.taken) : linkText.scenario(title, clock);
  };
  return { kind: 'run', stored: standing, look, says, warns: '' };
}

/** The page was loaded anew: the run is the one that was left here, with the bookmarks and all that a link leaves out. */
function continued(read: LinkTarget, previousRun: PreviousRun): LinkTarget {
  if (read.kind !== 'run') return read;
  const found = previousRun.get();
  const isIt =
    found !== null && deepEqual(found.run, read.stored.run) && sameBranches(found.branches, read.stored.branches);
  if (!isIt) return read;
  previousRun.discard();
  const { bookmarks, scenario } = found;
  return { ...read, stored: { ...read.stored, bookmarks, scenario: scenario ?? read.stored.scenario }, says: () => '' };
}

const sameBranches = (a: unknown, b: unknown) => (a === null) === (b === null);
