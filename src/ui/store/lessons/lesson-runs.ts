/** The runs that a lesson leads through, each played once, and where its places lie in them. */
import { stepMarker } from '../../../content/lessons/from-scenario.ts';
import type { InlineLessonRun, Lesson, RunMarker, LessonRunSource } from '../../../content/lessons/types.ts';
import type { Moment } from '../../../history/index.ts';
import type { RunState } from '../run/state.ts';
import { type StoredRun, toStoredRun } from '../run/stored-run.ts';
import { findDivergence } from '../run/story.ts';
import { toScenarioRun } from '../scenarios/runner.ts';
import type { Scenarios } from '../scenarios/scenarios.ts';

/** A run of a lesson. */
export interface LoadedLessonRun {
  /** From its start, all of it known. Its scenario tells nothing: the lesson does. */
  readonly stored: StoredRun;
  /** Undefined for what is no place of it. */
  momentOf(place: RunMarker): Moment | undefined;
}

export async function loadLessonRun(
  source: LessonRunSource | InlineLessonRun,
  scenarios: Pick<Scenarios, 'load'>,
): Promise<LoadedLessonRun | null> {
  if ('run' in source) return fromGivenRun(source);
  const played = await scenarios.load(source);
  if (played === null) return null;
  const { result, title, text } = played;
  const { scenario, ...stored } = toScenarioRun(result, { name: '', title, text });
  const places = new Map(Object.entries(result.markers));
  result.story.forEach(({ moment }, i) => places.set(stepMarker(i), moment));
  places.set('start', { events: stored.events ?? 0, now: stored.at });
  places.set('end', result.end);
  return {
    stored: { ...stored, scenario: scenario && { ...scenario, story: [] } },
    momentOf: (place) => places.get(place),
  };
}

function fromGivenRun({ title, run, markers }: InlineLessonRun): LoadedLessonRun {
  const start: Moment = { events: run.options.servers, now: 0 };
  const known = Object.values(markers).at(-1) ?? start;
  const scenario = { name: '', title, story: [], acts: run.commands, text: '' };
  return {
    stored: { ...toStoredRun(run), events: start.events, known, scenario },
    momentOf: (place) => (place === 'start' ? start : markers[place]),
  };
}

/** Played when it is first needed. */
export function createLessonRunLoader(
  { runs }: Lesson,
  scenarios: Pick<Scenarios, 'load'>,
): (run: string) => Promise<LoadedLessonRun | null> {
  const lines = new Map<string, Promise<LoadedLessonRun | null>>();
  return (run) => {
    const known = lines.get(run) ?? loadLessonRun(runs[run]!, scenarios);
    lines.set(run, known);
    return known;
  };
}

/** Whether the shown branch has all that the lesson's line has, act by act. */
export function containsLessonRun({ stored }: LoadedLessonRun, { run }: Pick<RunState, 'run'>): boolean {
  const [told, done] = [stored.run.commands, run?.commands ?? []];
  return run?.seed === stored.run.seed && done.length >= told.length && findDivergence(told, done).told === undefined;
}

/** Nothing more happens before it, and its time has come. */
export const isAtMoment = ({ events, clock }: Pick<RunState, 'events' | 'clock'>, moment: Moment): boolean =>
  events === moment.events && clock >= moment.now;
