import type { RefObject } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { actions, type LessonProgress, type Syllabus } from '../../store/index.ts';
import { SearchField } from '../../components/page/SearchField.tsx';
import { SidebarRow } from '../../components/page/SidebarRow.tsx';
import { pageText } from '../../components/page/text.ts';
import { type CatalogSelection, lessonMatches } from './groups.ts';
import { countCompletedLessons } from './LessonProgressBar.tsx';
import { startTour, tourText } from '../../components/tour/first-visit.ts';
import { lessonCatalogText } from './text.ts';
import styles from '../../components/page/Sidebar.module.css';

interface Props {
  readonly syllabus: Syllabus;
  readonly progress: LessonProgress;
  readonly chosen: CatalogSelection;
  readonly text: string;
  /** The search terms. A search covers all topics, so no topic is shown as selected unless this list is empty. */
  readonly terms: readonly string[];
  readonly field: RefObject<HTMLInputElement | null>;
  readonly onSearch: (text: string) => void;
  readonly onChoose: (chosen: CatalogSelection) => void;
}

/** The search field, the topics with the user's progress, the lesson plans, and links to other pages. */
export function CatalogSidebar(props: Props) {
  // In the syllabus, `parts` are the topics and `playlists` are the lesson plans.
  const { syllabus, progress, chosen, text, terms, field, onSearch, onChoose } = props;
  const searching = terms.length > 0;
  const isChosen = (kind: CatalogSelection['kind'], id: string) =>
    !searching && chosen.kind === kind && chosen.id === id;
  return (
    <nav className={styles.sidebar} aria-label={lessonCatalogText.sidebar}>
      <SearchField field={field} text={text} onSearch={onSearch} />
      <div className={styles.rows}>
        <h2>{lessonCatalogText.parts}</h2>
        <ul className={styles.packs}>
          {syllabus.parts.map(({ id, title }) => {
            const topicLessons = syllabus.lessons.filter(({ part }) => part === id);
            const completedCount = countCompletedLessons(topicLessons, progress);
            const matchCount = topicLessons.filter((lesson) => lessonMatches(lesson, terms)).length;
            return (
              topicLessons.length > 0 && (
                <SidebarRow
                  key={id}
                  title={title}
                  count={searching ? matchCount : lessonCatalogText.doneOf(completedCount, topicLessons.length)}
                  name={
                    searching
                      ? lessonCatalogText.partHits(title, matchCount)
                      : lessonCatalogText.partName(title, completedCount, topicLessons.length)
                  }
                  isChosen={isChosen('part', id)}
                  onChoose={() => onChoose({ kind: 'part', id })}
                />
              )
            );
          })}
        </ul>
        <h2>{lessonCatalogText.plans}</h2>
        <ul className={styles.packs}>
          {syllabus.playlists.map(({ id, title, minutes }) => (
            <SidebarRow
              key={id}
              title={title}
              count={pageText.minutes(minutes)}
              name={lessonCatalogText.planName(title, minutes)}
              isChosen={isChosen('plan', id)}
              onChoose={() => onChoose({ kind: 'plan', id })}
            />
          ))}
        </ul>
      </div>
      <div className={styles.others}>
        <Button onClick={() => actions.setPage('quiz')}>{lessonCatalogText.quiz}</Button>
        <Button onClick={() => actions.setPage('experiment')}>{lessonCatalogText.experiment}</Button>
        <Button onClick={() => actions.setPage('game')}>{lessonCatalogText.game}</Button>
        <Button onClick={startTour}>{tourText.tour}</Button>
      </div>
    </nav>
  );
}
