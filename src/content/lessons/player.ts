/**
 * The reader's position in a lesson, as a pure function of what happened. The page, the tests and the notes window all use
 * it. The moment that the run must show follows from the position (`playbackTargetFor`).
 */
import type { LessonAnswer, Lesson, LessonStep, RunMarker } from './types.ts';
import { gradeAnswer } from './grading.ts';

export type LessonPhase =
  /** The run is on its way to the place of the step. */
  | 'going'
  | 'reading'
  | 'doing'
  | 'asking'
  /** The answer is locked in and the run goes on to the decisive event. */
  | 'watching'
  /** The answer was wrong, or that of a class: what was to be seen? */
  | 'observing'
  /** What was seen was not what happened: the same again, slowly. */
  | 'replaying'
  | 'explaining'
  | 'ended';

export interface LessonPosition {
  /** Position in `steps`, from 0. */
  readonly step: number;
  readonly phase: LessonPhase;
  /** Came here by a link, by Back or by the contents, not by what lies before: the run is put there at once. */
  readonly jumped: boolean;
  /** What was locked in at this step. */
  readonly answer: LessonAnswer | null;
  /** Positions in the observation's options, in the order in which they were chosen. */
  readonly observed: readonly number[];
}

export type LessonEvent =
  /** The run stands where `playbackTargetFor` wants it. */
  | { readonly kind: 'arrived' }
  | { readonly kind: 'continue' }
  | { readonly kind: 'lock'; readonly answer: LessonAnswer }
  | { readonly kind: 'observe'; readonly option: number }
  /** The task's condition has come true, or the reader passes over it. */
  | { readonly kind: 'done' }
  | { readonly kind: 'goTo'; readonly step: number };

/** Where the run has to stand, how it comes there, and beyond which place nobody may look. */
export interface PlaybackTarget {
  readonly run: string;
  /** Null: wherever it is. */
  readonly to: RunMarker | null;
  /** `closely`: what comes there is what was asked, and is looked at whatever it is. */
  readonly mode: 'play' | 'closely' | 'slow' | 'jump';
  /** From where, when it is not from the present. */
  readonly from: RunMarker | null;
  /** Null: everything may be looked at. */
  readonly limit: RunMarker | null;
}

/** Somewhere that is no step is the nearest that is one. */
export function startLesson(lesson: Lesson, step = 0): LessonPosition {
  return enterStep(Math.max(0, Math.min(Math.floor(step), lesson.steps.length - 1)), true);
}

const enterStep = (step: number, jumped: boolean): LessonPosition => ({
  step,
  phase: 'going',
  jumped,
  answer: null,
  observed: [],
});

/** What has no meaning where the reader stands changes nothing. */
export function reduceLesson(lesson: Lesson, standing: LessonPosition, happening: LessonEvent): LessonPosition {
  const step = lesson.steps[standing.step]!;
  switch (happening.kind) {
    case 'arrived':
      return { ...standing, phase: afterArriving(step, standing) };
    case 'continue':
      return continueLesson(lesson, standing);
    case 'lock':
      if (standing.phase !== 'asking') return standing;
      return { ...standing, phase: step.question?.ungraded ? 'ended' : 'watching', answer: happening.answer };
    case 'observe':
      return observe(step, standing, happening.option);
    case 'done':
      return standing.phase === 'doing' ? { ...standing, phase: 'reading' } : standing;
    case 'goTo':
      return startLesson(lesson, happening.step);
  }
}

function afterArriving(step: LessonStep, { phase, answer }: LessonPosition): LessonPhase {
  const { question, task } = step;
  switch (phase) {
    case 'going':
      return question !== undefined ? 'asking' : task !== undefined ? 'doing' : 'reading';
    case 'watching':
      // Whoever was right has seen what he expected. In a class somebody else was not.
      return question!.observation === null || gradeAnswer(step, answer)?.right ? 'explaining' : 'observing';
    case 'replaying':
      return 'observing';
    default:
      return phase;
  }
}

function continueLesson({ steps }: Lesson, standing: LessonPosition): LessonPosition {
  if (standing.phase !== 'reading' && standing.phase !== 'explaining') return standing;
  if (standing.step === steps.length - 1) return { ...standing, phase: 'ended' };
  return enterStep(standing.step + 1, false);
}

/** A wrong look brings a replay, and a second one the explanation: nobody is kept from it for ever. */
function observe({ question }: LessonStep, standing: LessonPosition, option: number): LessonPosition {
  const chosen = question?.observation?.answers[option];
  if (standing.phase !== 'observing' || chosen === undefined) return standing;
  const observed = [...standing.observed, option];
  return { ...standing, phase: chosen.right || observed.length === 2 ? 'explaining' : 'replaying', observed };
}

/** The name of the run in which a step takes place. */
export function runNameOfStep({ steps, runs }: Lesson, step: number): string {
  return steps.slice(0, step + 1).findLast(({ run }) => run !== undefined)?.run ?? Object.keys(runs)[0]!;
}

/** Where the run stands when a step begins: its own place, or where the step before it ended. */
export function markerOfStep(lesson: Lesson, step: number): RunMarker {
  const { at } = lesson.steps[step]!;
  if (at !== undefined) return at;
  if (step === 0 || runNameOfStep(lesson, step - 1) !== runNameOfStep(lesson, step)) return 'start';
  return lesson.steps[step - 1]!.question?.until ?? markerOfStep(lesson, step - 1);
}

export function playbackTargetFor(lesson: Lesson, standing: LessonPosition): PlaybackTarget {
  const { step, phase, jumped } = standing;
  const { at, jump = false, question } = lesson.steps[step]!;
  const run = runNameOfStep(lesson, step);
  const here = markerOfStep(lesson, step);
  switch (phase) {
    case 'going': {
      const enters = step === 0 || runNameOfStep(lesson, step - 1) !== run;
      const stays = at === undefined && !jumped && !enters;
      const how = jumped || jump || at === undefined ? 'jump' : 'play';
      return { run, to: stays ? null : here, mode: how, from: null, limit: playbackLimit(lesson, step) };
    }
    case 'watching':
    case 'replaying':
      return {
        run,
        to: question!.until,
        mode: phase === 'watching' ? 'closely' : 'slow',
        from: here,
        limit: question!.until,
      };
    case 'observing':
      return { run, to: null, mode: 'jump', from: null, limit: question!.until };
    case 'reading':
    case 'doing':
    case 'asking':
      return { run, to: null, mode: 'jump', from: null, limit: playbackLimit(lesson, step) };
    case 'explaining':
    case 'ended':
      return { run, to: null, mode: 'jump', from: null, limit: playbackLimit(lesson, step + 1, run) };
  }
}

/** Where the next question of this run is asked, from a step on: what lies beyond would give its answer away. */
function playbackLimit(lesson: Lesson, from: number, run = runNameOfStep(lesson, from)): RunMarker | null {
  const asking = lesson.steps.findIndex(
    ({ question }, i) => i >= from && question !== undefined && runNameOfStep(lesson, i) === run,
  );
  return asking < 0 ? null : markerOfStep(lesson, asking);
}
