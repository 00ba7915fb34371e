import { icons } from '../../kit/controls/index.ts';
import type { Lesson } from '../../../content/lessons/types.ts';
import { actions, useStore } from '../../store/index.ts';
import { RunLink } from './RunLink.tsx';
import { Thumbnail } from '../../components/scenario-preview/Thumbnail.tsx';
import { lessonPreviewRequest } from '../../components/scenario-preview/use-preview.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { completionOf, type LessonCompletion, suggestNextLesson } from './lesson-progress.ts';
import { learnText } from './text.ts';
import styles from './LessonCards.module.css';

/** The lessons of one topic, in order. The one to take next is outlined. */
export function LessonCards({ lessons }: { readonly lessons: readonly Lesson[] }) {
  const progress = useStore((state) => state.progress);
  const suggestedLesson = suggestNextLesson(lessons, progress);
  return (
    <ol className={styles.cards}>
      {lessons.map((lesson, i) => (
        <li key={lesson.id}>
          <LessonCard
            lesson={lesson}
            number={i + 1}
            completion={completionOf(lesson, progress)}
            isSuggested={lesson === suggestedLesson}
          />
        </li>
      ))}
    </ol>
  );
}

function LessonCard(props: {
  readonly lesson: Lesson;
  readonly number: number;
  readonly completion: LessonCompletion;
  readonly isSuggested: boolean;
}) {
  const { lesson, number, completion, isSuggested } = props;
  const { isDone, resumeStepNumber, stepCount } = completion;
  const isStarted = resumeStepNumber > 0;
  return (
    <RunLink
      className={styles.card}
      fragment={`lesson/${lesson.id}`}
      onOpen={() => void actions.openLesson(lesson.id)}
      title={lesson.goal}
      data-card
      data-suggested={isSuggested || undefined}
    >
      <Thumbnail className={styles.picture} request={lessonPreviewRequest(lesson)} />
      <b className={styles.title}>
        <SubscriptText text={lesson.title} />
      </b>{' '}
      <span className={styles.footer}>
        <span>
          {isStarted ? learnText.step(resumeStepNumber, stepCount) : learnText.lessonFacts(number, lesson.minutes)}
        </span>{' '}
        {isDone ? (
          <span className={styles.done}>
            <icons.Check />
            <span>{learnText.done}</span>
          </span>
        ) : (
          (isStarted || isSuggested) && (
            <span className={styles.action}>{isStarted ? learnText.continue : learnText.start}</span>
          )
        )}
      </span>
      {!isDone && (
        <span className={styles.chevron}>
          <icons.ChevronRight />
        </span>
      )}
    </RunLink>
  );
}
