/** Reads what was stored of a run. */
import { parseRun } from '../../../sim/run-parser.ts';
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { Moment } from '../../../history/index.ts';
import type { Run } from '../../../sim/index.ts';
import { FIRST_BRANCH, isNonNegativeInteger, readBookmarks } from '../commands/bookmarks.ts';
import type { StoredRun } from '../lifecycle/run-capture.ts';
import type { OpenScenario } from '../scenarios/state.ts';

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
