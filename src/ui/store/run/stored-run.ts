/** A run together with everything needed to reopen it, and the validation of one that was read from storage. */
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { BranchId, Moment } from '../../../history/index.ts';
import type { Run } from '../../../sim/index.ts';
import { parseRun } from '../../../sim/run-parser.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { Bookmark, OpenScenario, RunState } from './state.ts';

/** This is the stored format, so its field names are fixed. */
export interface StoredRun {
  /** The branch that is shown, as a run of its own. */
  readonly run: Run;
  readonly at: Micros;
  /** Events taken, where that is known: while playing it is not. */
  readonly events?: number;
  /** Events taken at exactly `at`, where that is known instead. */
  readonly taken?: number;
  readonly known: Moment;
  readonly branch: BranchId;
  /** All branches, where there are several; from storage they are read by the worker. */
  readonly branches: unknown;
  readonly bookmarks: readonly Bookmark[];
  /** What it began as. */
  readonly scenario: OpenScenario | null;
}

export const FIRST_BRANCH = 1;

export const MAX_BOOKMARKS = 100;
const MAX_NOTE_LENGTH = 120;
export const trimBookmarkNote = (note: string): string => note.trim().slice(0, MAX_NOTE_LENGTH);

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

/** Null when it is not what is stored, now or formerly: then of the branches only the one that was shown. */
export function readStoredRun(value: unknown): StoredRun | null {
  if (typeof value !== 'object' || value === null || !('run' in value) || !('at' in value)) return null;
  const { at, events, known = at, branch, branches = null, bookmarks, scenario } = value as Record<string, unknown>;
  const parsed = parseRun(value.run);
  const end = isNonNegativeInteger(known) ? { events: Number.MAX_SAFE_INTEGER, now: known } : readMoment(known);
  if (!parsed.ok || !isNonNegativeInteger(at) || end === null) return null;
  const place = isNonNegativeInteger(events) ? { at, events } : { at };
  const shown = isNonNegativeInteger(branch) && branches !== null ? branch : FIRST_BRANCH;
  const marks = readBookmarks(bookmarks, branches === null);
  const began = readScenario(scenario, parsed.run);
  return { run: parsed.run, ...place, known: end, branch: shown, branches, bookmarks: marks, scenario: began };
}

/** Of one that cannot be read the run is there all the same. */
function readScenario(value: unknown, run: Run): OpenScenario | null {
  const { name, title, text, beats, story = beats, acts, branch } = (value ?? {}) as Record<string, unknown>;
  if (typeof name !== 'string' || typeof title !== 'string' || typeof text !== 'string') return null;
  const played = parseRun({ ...run, commands: acts });
  const steps = Array.isArray(story) ? story.map(readStoryStep) : [null];
  const isReadable = steps.every((step) => step !== null);
  const told = { name, title, text, story: isReadable ? steps : [], acts: played.ok ? played.run.commands : [] };
  return isNonNegativeInteger(branch) ? { ...told, branch } : told;
}

/** The first release wrote `beats`, and called their `index` `step`. */
function readStoryStep(value: unknown): StoryStep | null {
  const { step, index = step, moment, note, question } = (value ?? {}) as Record<string, unknown>;
  const at = readMoment(moment);
  if (!isNonNegativeInteger(index) || at === null || typeof note !== 'string' || !isQuestion(question)) return null;
  return { index, moment: at, note, question };
}

function isQuestion(value: unknown): value is StoryStep['question'] {
  if (value === null) return true;
  const { text, answers } = (value ?? {}) as Record<string, unknown>;
  return typeof text === 'string' && Array.isArray(answers);
}

function readMoment(value: unknown): Moment | null {
  const { events, now } = (value ?? {}) as Record<string, unknown>;
  return isNonNegativeInteger(events) && isNonNegativeInteger(now) ? { events, now } : null;
}

/** Bookmarks are numbered anew; what is none is left out. `alone`: they are all of one branch, which is the first. */
function readBookmarks(value: unknown, alone: boolean): readonly Bookmark[] {
  const read = Array.isArray(value) ? value.map(readBookmark).filter((one) => one !== null) : [];
  return read
    .slice(0, MAX_BOOKMARKS)
    .map((bookmark, i) => ({ ...bookmark, id: i + 1, branch: alone ? FIRST_BRANCH : bookmark.branch }));
}

/** Those of branches that could be had again. Where only the one that was shown could, it has another number now. */
export function restoreBookmarks(
  { branch, branches }: Pick<RunState, 'branch' | 'branches'>,
  kept: { readonly branch: BranchId; readonly bookmarks: readonly Bookmark[] },
): readonly Bookmark[] {
  if (branch !== kept.branch) {
    return kept.bookmarks.filter((one) => one.branch === kept.branch).map((one) => ({ ...one, branch }));
  }
  return kept.bookmarks.filter((one) => branches.some(({ id }) => id === one.branch));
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
