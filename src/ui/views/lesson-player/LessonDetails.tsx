import { useStore } from '../../store/index.ts';
import { DetailsTab } from '../side-panel/details/DetailsTab.tsx';
import styles from './LessonPanel.module.css';
import { lessonPlayerText } from './text.ts';

/** The details of the selection, below the lesson's step. An explanation describes a selected event itself. */
export function LessonDetails() {
  const isShown = useStore(({ selection }) => selection.kind !== 'none' && selection.kind !== 'event');
  if (!isShown) return null;
  return (
    <section className={styles.details} aria-label={lessonPlayerText.details}>
      <DetailsTab />
    </section>
  );
}
