import { useEffect, useRef } from 'react';
import { selectLessonPhase } from '../../components/question/lesson-selectors.ts';
import { useStore } from '../../store/index.ts';
import { DetailsTab } from '../side-panel/details/DetailsTab.tsx';
import styles from './LessonPanel.module.css';
import { lessonPlayerText } from './text.ts';

/** The details of the selection, below the lesson's step. */
export function LessonDetails() {
  const selection = useStore((state) => state.selection);
  const section = useRef<HTMLElement>(null);
  // An explanation describes its selected event itself.
  const isShown = selection.kind !== 'none' && selection.kind !== 'event';
  useEffect(() => {
    // During a task, the instruction must stay in view.
    if (selectLessonPhase(useStore.getState()) !== 'doingTask') section.current?.scrollIntoView({ block: 'nearest' });
  }, [selection]);
  if (!isShown) return null;
  return (
    <section ref={section} className={styles.details} aria-label={lessonPlayerText.details}>
      <DetailsTab />
    </section>
  );
}
