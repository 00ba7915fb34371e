import { type ReactNode, useEffect, useRef } from 'react';
import { Prose } from '../../components/text/Prose.tsx';
import { useLayout } from '../../hooks/use-screen.ts';
import styles from './LessonPanel.module.css';

/** A question or a task with its controls. On a phone, the text before it scrolls away as far as that is necessary. */
export function Prompt({ text, children }: { readonly text: string; readonly children: ReactNode }) {
  const root = useRef<HTMLDivElement>(null);
  const isPhone = useLayout() === 'phone';
  useEffect(() => {
    if (!isPhone) return undefined;
    const prompt = root.current!;
    const scroller = prompt.closest(`.${styles.scroller}`)!;
    const observer = new ResizeObserver(() => {
      scroller.scrollTo(0, 0);
      prompt.scrollIntoView({ block: 'nearest' });
    });
    observer.observe(prompt);
    observer.observe(scroller);
    return () => observer.disconnect();
  }, [isPhone]);
  return (
    <div ref={root} className={styles.prompt} data-prompt="">
      <h3 className={styles.question}>
        <Prose text={text} />
      </h3>
      {children}
    </div>
  );
}
