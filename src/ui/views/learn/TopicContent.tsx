import { useId } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import type { SyllabusTopic } from '../../../content/lessons/types.ts';
import { actions, useStore } from '../../store/index.ts';
import type { CatalogContent } from '../../components/page/catalog-content.ts';
import { CardList } from './CardList.tsx';
import { countCompletedLessons } from './lesson-progress.ts';
import { LessonCards } from './LessonCards.tsx';
import { ScenarioLists } from './ScenarioLists.tsx';
import { learnText } from './text.ts';
import styles from './Learn.module.css';

/** The lessons, scenarios and quiz of one topic. */
export function TopicContent({ topic, syllabus, library }: CatalogContent & { readonly topic: SyllabusTopic }) {
  const progress = useStore((state) => state.progress);
  const id = useId();
  const lessons = syllabus.lessons.filter((lesson) => lesson.topic === topic.id);
  return (
    <CardList>
      <section className={styles.section} aria-labelledby={`${id}-lessons`}>
        <div className={styles.sectionHeader}>
          <h2 id={`${id}-lessons`}>{learnText.lessons}</h2>
          <p className={styles.hint}>{learnText.lessonsHint}</p>
          <p className={styles.doneCount}>
            {learnText.doneCount(countCompletedLessons(lessons, progress), lessons.length)}
          </p>
        </div>
        <LessonCards lessons={lessons} />
      </section>
      <section className={styles.section} aria-labelledby={`${id}-scenarios`}>
        <div className={styles.sectionHeader}>
          <h2 id={`${id}-scenarios`}>{learnText.scenarios}</h2>
          <p className={styles.hint}>{learnText.scenariosHint}</p>
        </div>
        <ScenarioLists scenarios={library.cards.filter(({ topicId }) => topicId === topic.id)} />
      </section>
      {lessons.some(({ quizItemIds }) => quizItemIds.length > 0) && (
        <div className={styles.quiz}>
          <icons.CheckCircle />
          <div>
            <h2>{learnText.quiz(topic.title)}</h2>
            <p className={styles.hint}>{learnText.quizHint}</p>
          </div>
          <Button onClick={() => actions.setPage('quiz', topic.id)}>{learnText.startQuiz}</Button>
        </div>
      )}
    </CardList>
  );
}
