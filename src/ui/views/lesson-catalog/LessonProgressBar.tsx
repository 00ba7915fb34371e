/** How far the reader has come: in a lesson, and in the whole syllabus. Steps count from 1 here. */
import { range } from 'd3';
import type { Lesson } from '../../../content/lessons/types.ts';
import type { LessonProgress } from '../../store/index.ts';
import { lessonCatalogText } from './text.ts';
import styles from './LessonCatalog.module.css';

export interface LessonCompletion {
  /** Gone through to its end once. */
  readonly isDone: boolean;
  /** Where to go on; 0: at the start, where a lesson that is not begun is, or one that was just finished. */
  readonly step: number;
  readonly of: number;
}

export function completionOf({ id, steps }: Lesson, { lessons }: LessonProgress): LessonCompletion {
  const kept = lessons[id];
  const at = steps.findIndex((step) => step.id === kept?.step);
  const isDone = kept?.done ?? false;
  // Whoever stopped at the first step of a lesson has begun it; of one that is done that is where it begins again.
  return { isDone, step: kept === undefined || (isDone && at <= 0) ? 0 : Math.max(at, 0) + 1, of: steps.length };
}

/** A box for each step as on the headline of a lesson, and a word. */
export function LessonProgressBar({ standing }: { readonly standing: LessonCompletion }) {
  const { isDone, step, of } = standing;
  return (
    <span className={styles.come}>
      <svg className={styles.steps} width={of * 13 - 3} height="10" aria-hidden="true">
        {range(of).map((i) => (
          <rect
            key={i}
            x={i * 13 + 0.75}
            y="0.75"
            width="8.5"
            height="8.5"
            rx="2"
            data-step={isDone || i + 1 < step ? 'seen' : i + 1 === step ? 'here' : 'ahead'}
          />
        ))}
      </svg>
      {isDone && (
        <svg className={styles.tick} width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
          <path d="M2.5 8.5l3.6 3.8L13.5 4" />
        </svg>
      )}
      <span>{textOf(standing)}</span>
    </span>
  );
}

function textOf({ isDone, step, of }: LessonCompletion): string {
  if (isDone) return step > 0 ? lessonCatalogText.doneAt(step, of) : lessonCatalogText.isDone;
  return step > 0 ? lessonCatalogText.at(step, of) : lessonCatalogText.isNew;
}

export const countCompletedLessons = (lessons: readonly Lesson[], progress: LessonProgress): number =>
  lessons.filter(({ id }) => progress.lessons[id]?.done).length;

export interface SuggestedLesson {
  readonly kind: 'begin' | 'goOn' | 'next' | 'allDone';
  readonly lesson: Lesson;
  readonly step: number;
}

/** What to do now: the lesson that was begun last and not finished, else the first that is not done. */
export function suggestNextLesson(lessons: readonly Lesson[], progress: LessonProgress): SuggestedLesson | null {
  const first = lessons[0];
  if (!first) return null;
  const begun = Object.keys(progress.lessons).findLast(
    (id) => !progress.lessons[id]!.done && lessons.some((lesson) => lesson.id === id),
  );
  const stopped = lessons.find(({ id }) => id === begun);
  if (stopped) return { kind: 'goOn', lesson: stopped, step: completionOf(stopped, progress).step };
  const isDone = ({ id }: Lesson) => progress.lessons[id]?.done ?? false;
  const furthest = lessons.findLastIndex(isDone);
  const next = lessons.find((lesson, i) => i > furthest && !isDone(lesson)) ?? lessons.find((one) => !isDone(one));
  if (!next) return { kind: 'allDone', lesson: first, step: 0 };
  return { kind: furthest < 0 ? 'begin' : 'next', lesson: next, step: 0 };
}
