import { useStore } from '../../store/index.ts';
import { DetailsTab } from './deferred-parts.ts';
import styles from './LessonPanel.module.css';
import { lessonPlayerText } from './text.ts';

/**
 * Shows the details of the selected item, such as a server, below the lesson's step. It skips a selected event, which
 * the explanation of a question's answer already describes.
 */
export function LessonDetails() {
  const isShown = useStore(({ selection }) => selection.kind !== 'none' && selection.kind !== 'event');
  if (!isShown) return null;
  return (
    <section className={styles.details} aria-label={lessonPlayerText.details}>
      <DetailsTab />
    </section>
  );
}
