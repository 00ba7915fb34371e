/** Computes and shows the user's progress in a lesson and in the syllabus. Step numbers in this file start at 1. */
import { range } from 'd3';
import type { Lesson } from '../../../content/lessons/types.ts';
import type { LessonProgress } from '../../store/index.ts';
import { lessonCatalogText } from './text.ts';
import styles from './LessonCatalog.module.css';

export interface LessonCompletion {
  /** Whether the user has completed the lesson at least once. */
  readonly isDone: boolean;
  /** The step to continue from, or 0 if the lesson is not started or was just completed. */
  readonly resumeStepNumber: number;
  readonly stepCount: number;
}

export function completionOf({ id, steps }: Lesson, { lessons }: LessonProgress): LessonCompletion {
  const savedProgress = lessons[id];
  const stepIndex = steps.findIndex((step) => step.id === savedProgress?.step);
  const isDone = savedProgress?.done ?? false;
  // Being on the first step counts as started, unless the lesson is done: completing a lesson resets it to its first
  // step.
  return {
    isDone,
    resumeStepNumber: savedProgress === undefined || (isDone && stepIndex <= 0) ? 0 : Math.max(stepIndex, 0) + 1,
    stepCount: steps.length,
  };
}

/** Shows a box for each step, as in the lesson's headline, followed by a status label. */
export function LessonProgressBar({ completion }: { readonly completion: LessonCompletion }) {
  const { isDone, resumeStepNumber, stepCount } = completion;
  return (
    <span className={styles.progress}>
      <svg className={styles.steps} width={stepCount * 13 - 3} height="10" aria-hidden="true">
        {range(stepCount).map((i) => (
          <rect
            key={i}
            x={i * 13 + 0.75}
            y="0.75"
            width="8.5"
            height="8.5"
            rx="2"
            data-step={isDone || i + 1 < resumeStepNumber ? 'seen' : i + 1 === resumeStepNumber ? 'here' : 'ahead'}
          />
        ))}
      </svg>
      {isDone && (
        <svg className={styles.tick} width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
          <path d="M2.5 8.5l3.6 3.8L13.5 4" />
        </svg>
      )}
      <span>{textOf(completion)}</span>
    </span>
  );
}

function textOf({ isDone, resumeStepNumber, stepCount }: LessonCompletion): string {
  if (isDone)
    return resumeStepNumber > 0
      ? lessonCatalogText.completedAndOnStep(resumeStepNumber, stepCount)
      : lessonCatalogText.completed;
  return resumeStepNumber > 0 ? lessonCatalogText.onStep(resumeStepNumber, stepCount) : lessonCatalogText.notStarted;
}

export const countCompletedLessons = (lessons: readonly Lesson[], progress: LessonProgress): number =>
  lessons.filter(({ id }) => progress.lessons[id]?.done).length;

export interface SuggestedLesson {
  readonly kind: 'begin' | 'continue' | 'next' | 'allDone';
  readonly lesson: Lesson;
  readonly step: number;
}

/**
 * Suggests the most recently started unfinished lesson. Otherwise, suggests the lesson after the furthest completed
 * one, and then any skipped lesson.
 */
export function suggestNextLesson(lessons: readonly Lesson[], progress: LessonProgress): SuggestedLesson | null {
  const firstLesson = lessons[0];
  if (!firstLesson) return null;
  const startedId = Object.keys(progress.lessons).findLast(
    (id) => !progress.lessons[id]!.done && lessons.some((lesson) => lesson.id === id),
  );
  const startedLesson = lessons.find(({ id }) => id === startedId);
  if (startedLesson)
    return { kind: 'continue', lesson: startedLesson, step: completionOf(startedLesson, progress).resumeStepNumber };
  const isDone = ({ id }: Lesson) => progress.lessons[id]?.done ?? false;
  const lastDoneIndex = lessons.findLastIndex(isDone);
  const nextLesson =
    lessons.find((lesson, i) => i > lastDoneIndex && !isDone(lesson)) ?? lessons.find((lesson) => !isDone(lesson));
  if (!nextLesson) return { kind: 'allDone', lesson: firstLesson, step: 0 };
  return { kind: lastDoneIndex < 0 ? 'begin' : 'next', lesson: nextLesson, step: 0 };
}
