import type { RefObject } from 'react';
import { Button } from '../../design/controls/index.ts';
import { actions, type Progress, type Syllabus } from '../../store/index.ts';
import { SearchField } from '../../components/page/Search.tsx';
import { ShelfRow } from '../../components/page/ShelfRow.tsx';
import { words as common } from '../../components/page/words.ts';
import { type Chosen, isWanted } from './groups.ts';
import { doneOf } from './Standing.tsx';
import { startTour, words as tourWords } from '../../components/tour/newcomer.ts';
import { words } from './words.ts';
import styles from '../../components/page/Shelf.module.css';

interface Props {
  readonly syllabus: Syllabus;
  readonly progress: Progress;
  readonly chosen: Chosen;
  readonly text: string;
  /** What is looked for in all parts, so that none is the chosen one; empty: nothing is. */
  readonly terms: readonly string[];
  readonly field: RefObject<HTMLInputElement | null>;
  readonly onSearch: (text: string) => void;
  readonly onChoose: (chosen: Chosen) => void;
}

/** Search, the parts with how far the reader has come, plans for an occasion, and the ways out. */
export function LessonShelf(props: Props) {
  const { syllabus, progress, chosen, text, terms, field, onSearch, onChoose } = props;
  const searching = terms.length > 0;
  const isChosen = (kind: Chosen['kind'], id: string) => !searching && chosen.kind === kind && chosen.id === id;
  return (
    <nav className={styles.shelf} aria-label={words.shelf}>
      <SearchField field={field} text={text} onSearch={onSearch} />
      <div className={styles.rows}>
        <h2>{words.parts}</h2>
        <ul className={styles.packs}>
          {syllabus.parts.map(({ id, title }) => {
            const own = syllabus.lessons.filter(({ part }) => part === id);
            const done = doneOf(own, progress);
            const hits = own.filter((lesson) => isWanted(lesson, terms)).length;
            return (
              own.length > 0 && (
                <ShelfRow
                  key={id}
                  title={title}
                  count={searching ? hits : words.doneOf(done, own.length)}
                  name={searching ? words.partHits(title, hits) : words.partName(title, done, own.length)}
                  isChosen={isChosen('part', id)}
                  onChoose={() => onChoose({ kind: 'part', id })}
                />
              )
            );
          })}
        </ul>
        <h2>{words.plans}</h2>
        <ul className={styles.packs}>
          {syllabus.playlists.map(({ id, title, minutes }) => (
            <ShelfRow
              key={id}
              title={title}
              count={common.minutes(minutes)}
              name={words.planName(title, minutes)}
              isChosen={isChosen('plan', id)}
              onChoose={() => onChoose({ kind: 'plan', id })}
            />
          ))}
        </ul>
      </div>
      <div className={styles.others}>
        <Button onClick={() => actions.setPage('quiz')}>{words.quiz}</Button>
        <Button onClick={() => actions.setPage('experiment')}>{words.experiment}</Button>
        <Button onClick={() => actions.setPage('game')}>{words.game}</Button>
        <Button onClick={startTour}>{tourWords.tour}</Button>
      </div>
    </nav>
  );
}
