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
  readonly selection: CatalogSelection;
  readonly searchText: string;
  /** The search terms. A search covers all topics, so no topic is shown as selected unless this list is empty. */
  readonly searchTerms: readonly string[];
  readonly searchFieldRef: RefObject<HTMLInputElement | null>;
  readonly onSearch: (text: string) => void;
  readonly onChoose: (chosen: CatalogSelection) => void;
}

/** The search field, the topics with the user's progress, the lesson plans, and links to other pages. */
export function CatalogSidebar(props: Props) {
  const { syllabus, progress, selection, searchText, searchTerms, searchFieldRef, onSearch, onChoose } = props;
  const searching = searchTerms.length > 0;
  const isChosen = (kind: CatalogSelection['kind'], id: string) =>
    !searching && selection.kind === kind && selection.id === id;
  return (
    <nav className={styles.sidebar} aria-label={lessonCatalogText.sidebar}>
      <SearchField inputRef={searchFieldRef} text={searchText} onSearch={onSearch} />
      <div className={styles.rows}>
        <h2>{lessonCatalogText.topics}</h2>
        <ul className={styles.packs}>
          {syllabus.topics.map(({ id, title }) => {
            const topicLessons = syllabus.lessons.filter(({ topic }) => topic === id);
            const completedCount = countCompletedLessons(topicLessons, progress);
            const matchCount = topicLessons.filter((lesson) => lessonMatches(lesson, searchTerms)).length;
            return (
              topicLessons.length > 0 && (
                <SidebarRow
                  key={id}
                  title={title}
                  count={
                    searching ? matchCount : lessonCatalogText.completedFraction(completedCount, topicLessons.length)
                  }
                  accessibleName={
                    searching
                      ? lessonCatalogText.topicResultsLabel(title, matchCount)
                      : lessonCatalogText.topicLabel(title, completedCount, topicLessons.length)
                  }
                  isSelected={isChosen('topic', id)}
                  onSelect={() => onChoose({ kind: 'topic', id })}
                />
              )
            );
          })}
        </ul>
        <h2>{lessonCatalogText.plans}</h2>
        <ul className={styles.packs}>
          {syllabus.plans.map(({ id, title, minutes }) => (
            <SidebarRow
              key={id}
              title={title}
              count={pageText.minutes(minutes)}
              accessibleName={lessonCatalogText.planLabel(title, minutes)}
              isSelected={isChosen('plan', id)}
              onSelect={() => onChoose({ kind: 'plan', id })}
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
