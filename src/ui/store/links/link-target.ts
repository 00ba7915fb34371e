/** What an address asks for, as a run that can be opened. */
import type { ParsedLink, LinkViewState, SharedRun } from '../../../formats/link/index.ts';
import type { LinkedQuestion } from '../../../content/lessons/from-scenario.ts';
import { closestMatch } from '../../../formats/scenario/values/suggestions.ts';
import { defaultRun, type Run, SIMULATOR_VERSION } from '../../../sim/index.ts';
import { FIRST_BRANCH } from '../commands/bookmarks.ts';
import type { Parts } from '../parts.ts';
import { toStoredRun } from '../lifecycle/runs.ts';
import { loadLibrary } from '../scenarios/library.ts';
import type { OpenScenario } from '../scenarios/state.ts';
import type { State } from '../state.ts';
import type { StoredRun } from '../lifecycle/run-capture.ts';
import { deepEqual } from '../deep-equal.ts';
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
      readonly says: (shown: Pick<State, 'clock' | 'takenNow'>) => string;
      /** Of that, what must be said even where there is little room. */
      readonly warns: string;
    };

/** `openDefault`: opens the run of an address that says nothing. */
export async function resolveLink(
  address: ParsedLink,
  parts: Parts,
  first: boolean,
  openDefault: () => Promise<string>,
): Promise<LinkTarget> {
  switch (address.kind) {
    case 'none':
      return { kind: 'nothing' };
    case 'unreadable':
      return { kind: 'problem', problem: address.problem };
    case 'cluster': {
      const { seed = DEFAULT_SEED, servers, preset } = address;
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
          parts.actions.setPage(address.kind);
          return problem;
        },
      };
    case 'lesson': {
      const { lesson, step } = address;
      return { kind: 'lesson', open: (first) => parts.lessons.openAt(lesson, step, first ? 'first' : 'there') };
    }
    case 'run': {
      const read = await readRun(address, parts);
      return first ? continued(read, parts) : read;
    }
    case 'scenario': {
      const read = await readScenario(address, parts);
      return first ? continued(read, parts) : read;
    }
  }
}

async function readRun({ shared }: Extract<ParsedLink, { kind: 'run' }>, parts: Parts): Promise<LinkTarget> {
  const { run, branches, moment, end, look, title } = shared;
  const { simulatorVersion } = run;
  const asked = askedBy(shared);
  if (asked !== null && !parts.store.getState().embedded) {
    const link = parts.environment.addressHash();
    return { kind: 'lesson', open: (first) => parts.lessons.openAsked(asked, link, first ? 'first' : 'there') };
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
    scenario: await scenarioOf(shared, parts),
  };
  const differs = simulatorVersion !== SIMULATOR_VERSION;
  const warns = differs ? linkText.otherVersion(simulatorVersion, SIMULATOR_VERSION) : '';
  const says = ({ clock }: Pick<State, 'clock'>) =>
    `${linkText.shared(title, run.commands.length, clock)} ${warns}`.trimEnd();
  return { kind: 'run', stored, look, says, warns };
}

/** A question whose answer stays with whoever asks comes last, and nothing of the run lies beyond it. */
function askedBy({ run, title, story }: SharedRun): LinkedQuestion | null {
  if (typeof story !== 'object' || story.at(-1)?.question?.answers.some(({ right }) => right) !== false) return null;
  return { title, run: { ...run, simulatorVersion: SIMULATOR_VERSION }, story };
}

async function scenarioOf(
  { run, branches, title, story = [] }: SharedRun,
  { scenarios }: Parts,
): Promise<OpenScenario | null> {
  if (typeof story === 'string') {
    const known = (await scenarios.runOf(story))?.scenario;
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
  { scenarios }: Parts,
): Promise<LinkTarget> {
  const stored = await scenarios.runOf(name);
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
  const isBeyond = place.at > end && endsStill(stored.run);
  const standing: StoredRun = isBeyond ? { ...rest, at: end, events: stored.known.events } : { ...rest, ...place };
  const says = ({ clock, takenNow }: Pick<State, 'clock' | 'takenNow'>): string => {
    if (isBeyond) return linkText.beyondEnd(title, clock, place.at);
    const isShort = clock === place.at && takenNow < place.taken;
    return isShort ? linkText.fewerEvents(title, clock, takenNow, place.taken) : linkText.scenario(title, clock);
  };
  return { kind: 'run', stored: standing, look, says, warns: '' };
}

/** Under the manual clock no time passes after its last step. */
function endsStill({ clock, commands }: Run): boolean {
  const last = commands.findLast(({ name }) => name === 'setClock');
  return (last?.args['clock'] ?? clock) === 'manual';
}

/** The page was loaded anew: the run is the one that was left here, with the bookmarks and all that a link leaves out. */
function continued(read: LinkTarget, { reload }: Parts): LinkTarget {
  if (read.kind !== 'run') return read;
  const found = reload.found();
  const isIt =
    found !== null && deepEqual(found.run, read.stored.run) && sameBranches(found.branches, read.stored.branches);
  if (!isIt) return read;
  reload.decline();
  const { bookmarks, scenario } = found;
  return { ...read, stored: { ...read.stored, bookmarks, scenario: scenario ?? read.stored.scenario }, says: () => '' };
}

const sameBranches = (a: unknown, b: unknown) => (a === null) === (b === null);
