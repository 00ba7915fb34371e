import { sum } from 'd3';
import { type KeyboardEvent, useId } from 'react';
import { Button, cx, icons } from '../../kit/controls/index.ts';
import type { Lesson } from '../../../content/lessons/types.ts';
import type { LessonProgress } from '../../store/index.ts';
import { asSentence } from '../../components/text/as-sentence.ts';
import { HighlightedText } from '../../components/page/SearchField.tsx';
import { pageText } from '../../components/page/text.ts';
import type { LessonCardGroup } from './groups.ts';
import { LessonProgressBar, countCompletedLessons, completionOf } from './LessonProgressBar.tsx';
import { presentLesson, restartLesson, startOrResumeLesson } from './lesson-actions.ts';
import { lessonCatalogText } from './text.ts';
import cards from '../../components/page/CardList.module.css';
import options from '../../components/question/OptionCards.module.css';
import styles from './LessonCatalog.module.css';

interface Props {
  readonly group: LessonCardGroup;
  readonly lessonNumberOf: (lesson: string) => number;
  readonly progress: LessonProgress;
  readonly selectedLessonId: string;
  readonly searchTerms: readonly string[];
  /** `viaKeyboard` is true if an arrow key moved the focus to the card, and false if the card was clicked. */
  readonly onSelect: (lesson: string, viaKeyboard: boolean) => void;
}

/** The lessons of a topic or a lesson plan, in order. */
export function LessonCards({ group, lessonNumberOf, progress, selectedLessonId, searchTerms, onSelect }: Props) {
  // Only a lesson plan has `minutes`. It is undefined for a topic.
  const { id, title, goal, lessons, minutes } = group;
  return (
    <section className={cards.group} aria-labelledby={`lessons-${id}`}>
      <header className={cards.groupHead}>
        <h2 id={`lessons-${id}`}>{title}</h2>
        <span className={cards.count}>
          {minutes === undefined
            ? pageText.completedCount(countCompletedLessons(lessons, progress), lessons.length)
            : lessonCatalogText.planSummary(
                lessons.length,
                minutes,
                sum(lessons, (lesson) => lesson.minutes),
              )}
        </span>
      </header>
      <p className={styles.goal}>{goal}</p>
      {minutes !== undefined && <PlanButtons {...{ group, lessonNumberOf, progress }} />}
      <ol className={cards.cards}>
        {lessons.map((lesson) => (
          <LessonCard
            key={lesson.id}
            lesson={lesson}
            number={lessonNumberOf(lesson.id)}
            progress={progress}
            isSelected={lesson.id === selectedLessonId}
            searchTerms={searchTerms}
            onSelect={onSelect}
          />
        ))}
      </ol>
    </section>
  );
}

/** The buttons that start or present a lesson plan, beginning at its first unfinished lesson. */
function PlanButtons({ group, lessonNumberOf, progress }: Pick<Props, 'group' | 'lessonNumberOf' | 'progress'>) {
  const { id: plan, lessons } = group;
  const nextLesson = lessons.find(({ id }) => !progress.lessons[id]?.done);
  const [firstLesson] = lessons;
  if (!firstLesson) return null;
  const label = !nextLesson
    ? lessonCatalogText.restartPlan
    : nextLesson === firstLesson
      ? lessonCatalogText.startPlan
      : lessonCatalogText.continuePlan(lessonNumberOf(nextLesson.id));
  return (
    <div className={styles.plan}>
      <Button
        onClick={() => (nextLesson ? startOrResumeLesson(nextLesson.id, plan) : restartLesson(firstLesson, plan))}
      >
        <icons.Play />
        {label}
      </Button>
      <Button onClick={() => void presentLesson(nextLesson ?? firstLesson, plan)}>
        {lessonCatalogText.presentPlan}
      </Button>
    </div>
  );
}

interface CardProps extends Pick<Props, 'progress' | 'searchTerms' | 'onSelect'> {
  readonly lesson: Lesson;
  /** The lesson's number in the whole syllabus, starting at 1. */
  readonly number: number;
  readonly isSelected: boolean;
}

/**
 * Shows a lesson's goal, the misconception that it addresses, and the user's progress. A click opens the lesson's
 * details, and a double click starts it.
 */
function LessonCard({ lesson, number, progress, isSelected, searchTerms, onSelect }: CardProps) {
  const { id, title, minutes, goal, misconception } = lesson;
  const idPrefix = useId();
  const completion = completionOf(lesson, progress);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    startOrResumeLesson(id);
  };
  return (
    <li className={cards.item}>
      <button
        type="button"
        className={cx(cards.card, styles.card)}
        data-card={id}
        aria-current={isSelected}
        aria-labelledby={`${idPrefix}-number ${idPrefix}-title ${idPrefix}-minutes`}
        aria-describedby={`${idPrefix}-about`}
        tabIndex={isSelected ? 0 : -1}
        onClick={() => onSelect(id, false)}
        onDoubleClick={() => startOrResumeLesson(id)}
        onKeyDown={onKeyDown}
      >
        <span className={cx(options.number, styles.number)} data-done={completion.isDone || undefined}>
          <span aria-hidden="true">{number}</span>
          <span id={`${idPrefix}-number`} className="visually-hidden">
            {lessonCatalogText.number(number)}
          </span>
        </span>
        <span className={styles.body}>
          <span className={cards.head}>
            <b id={`${idPrefix}-title`} className={cards.title}>
              <HighlightedText text={title} terms={searchTerms} />
            </b>
            <span id={`${idPrefix}-minutes`} className={cards.minutes}>
              <span aria-hidden="true">{pageText.minutes(minutes)}</span>
              <span className="visually-hidden">{pageText.minutesSpelledOut(minutes)}</span>
            </span>
          </span>
          <span id={`${idPrefix}-about`} className={cards.about}>
            <span>
              <HighlightedText text={goal} terms={searchTerms} />
            </span>
            <span className={cards.misconception}>
              <b>{pageText.misconception}:</b> <HighlightedText text={asSentence(misconception)} terms={searchTerms} />
            </span>
            <LessonProgressBar completion={completion} />
          </span>
        </span>
      </button>
    </li>
  );
}
