/** A run together with everything needed to reopen it, and the validation of one that was read from storage. */
import type { Focus } from '../../../formats/focus.ts';
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { BranchId, Moment } from '../../../history/index.ts';
import type { Run } from '../../../sim/index.ts';
import { parseRun } from '../../../sim/run-parser.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { Bookmark, OpenScenario, RunState } from './state.ts';

/** This is the stored format, so its field names are fixed. */
export interface StoredRun {
  /** The current branch, as a standalone run. */
  readonly run: Run;
  readonly at: Micros;
  /** The number of events so far. It is omitted during playback, when it isn't exact. */
  readonly events?: number;
  /** An alternative to `events`: the number of events at exactly `at`. */
  readonly taken?: number;
  /** The end of the recorded part of the run. */
  readonly known: Moment;
  readonly branch: BranchId;
  /** All branches, or null if there is only one. The worker validates this value. */
  readonly branches: unknown;
  readonly bookmarks: readonly Bookmark[];
  /** The scenario that the run started as, if any. */
  readonly scenario: OpenScenario | null;
}

export const FIRST_BRANCH = 1;

export const MAX_BOOKMARKS = 100;
const MAX_NOTE_LENGTH = 120;
export const trimBookmarkNote = (note: string): string => note.trim().slice(0, MAX_NOTE_LENGTH);

const START = { events: 0, now: 0 };
/** Wraps a run that hasn't been simulated yet. */
export const toStoredRun = (run: Run): StoredRun => ({
  run,
  at: 0,
  known: START,
  branch: FIRST_BRANCH,
  branches: null,
  bookmarks: [],
  scenario: null,
});

/** Returns null if the value is invalid. Also reads the older format, which stored only the current branch. */
export function readStoredRun(value: unknown): StoredRun | null {
  if (typeof value !== 'object' || value === null || !('run' in value) || !('at' in value)) return null;
  const {
    at,
    events,
    known: storedEnd = at,
    branch,
    branches = null,
    bookmarks,
    scenario,
  } = value as Record<string, unknown>;
  const parsed = parseRun(value.run);
  const end = isNonNegativeInteger(storedEnd)
    ? { events: Number.MAX_SAFE_INTEGER, now: storedEnd }
    : readMoment(storedEnd);
  if (!parsed.ok || !isNonNegativeInteger(at) || end === null) return null;
  const position = isNonNegativeInteger(events) ? { at, events } : { at };
  const currentBranch = isNonNegativeInteger(branch) && branches !== null ? branch : FIRST_BRANCH;
  const validBookmarks = readBookmarks(bookmarks, branches === null);
  const openScenario = readScenario(scenario, parsed.run);
  return {
    run: parsed.run,
    ...position,
    known: end,
    branch: currentBranch,
    branches,
    bookmarks: validBookmarks,
    scenario: openScenario,
  };
}

/**
 * Returns null for an invalid scenario, so that the run can still open without it. The `story` is the scenario's notes
 * and questions, and `acts` are its own commands.
 */
function readScenario(value: unknown, run: Run): OpenScenario | null {
  const {
    name,
    title,
    text,
    beats: legacyStory,
    story = legacyStory,
    acts: scenarioCommands,
    branch,
    assignment,
  } = (value ?? {}) as Record<string, unknown>;
  if (typeof name !== 'string' || typeof title !== 'string' || typeof text !== 'string') return null;
  const parsed = parseRun({ ...run, commands: scenarioCommands });
  const steps = Array.isArray(story) ? story.map(readStoryStep) : [null];
  const isReadable = steps.every((step) => step !== null);
  const scenario = {
    name,
    title,
    text,
    story: isReadable ? steps : [],
    acts: parsed.ok ? parsed.run.commands : [],
    ...(typeof assignment === 'string' && { assignment }),
  };
  return isNonNegativeInteger(branch) ? { ...scenario, branch } : scenario;
}

/** The first release stored the story as `beats`, and a step's `index` as `step`. */
function readStoryStep(value: unknown): StoryStep | null {
  const { step, index = step, moment, note, question, headline, focus } = (value ?? {}) as Record<string, unknown>;
  const at = readMoment(moment);
  if (!isNonNegativeInteger(index) || at === null || typeof note !== 'string' || !isQuestion(question)) return null;
  const slideFields = { ...(typeof headline === 'string' && { headline }), ...(isFocus(focus) && { focus }) };
  return { index, moment: at, note, question, ...slideFields };
}

const isFocus = (value: unknown): value is Focus => Array.isArray((value as Partial<Focus> | null)?.views);

function isQuestion(value: unknown): value is StoryStep['question'] {
  if (value === null) return true;
  const { text, answers } = (value ?? {}) as Record<string, unknown>;
  return typeof text === 'string' && Array.isArray(answers);
}

function readMoment(value: unknown): Moment | null {
  const { events, now } = (value ?? {}) as Record<string, unknown>;
  return isNonNegativeInteger(events) && isNonNegativeInteger(now) ? { events, now } : null;
}

/** Skips invalid bookmarks and renumbers the rest. With `isSingleBranch`, moves them all to the first branch. */
function readBookmarks(value: unknown, isSingleBranch: boolean): readonly Bookmark[] {
  const validBookmarks = Array.isArray(value) ? value.map(readBookmark).filter((bookmark) => bookmark !== null) : [];
  return validBookmarks
    .slice(0, MAX_BOOKMARKS)
    .map((bookmark, i) => ({ ...bookmark, id: i + 1, branch: isSingleBranch ? FIRST_BRANCH : bookmark.branch }));
}

/** Keeps the bookmarks whose branches were restored. If only the current branch was restored, it has a new id. */
export function restoreBookmarks(
  { branch, branches }: Pick<RunState, 'branch' | 'branches'>,
  storedRun: { readonly branch: BranchId; readonly bookmarks: readonly Bookmark[] },
): readonly Bookmark[] {
  if (branch !== storedRun.branch) {
    return storedRun.bookmarks
      .filter((bookmark) => bookmark.branch === storedRun.branch)
      .map((bookmark) => ({ ...bookmark, branch }));
  }
  return storedRun.bookmarks.filter((bookmark) => branches.some(({ id }) => id === bookmark.branch));
}

function readBookmark(value: unknown): Bookmark | null {
  const { moment, note, branch = FIRST_BRANCH } = (value ?? {}) as Record<string, unknown>;
  const { events, now } = (moment ?? {}) as Record<string, unknown>;
  if (
    !isNonNegativeInteger(events) ||
    !isNonNegativeInteger(now) ||
    !isNonNegativeInteger(branch) ||
    typeof note !== 'string'
  )
    return null;
  return { id: 0, branch, moment: { events, now }, note: trimBookmarkNote(note) };
}

const isNonNegativeInteger = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
