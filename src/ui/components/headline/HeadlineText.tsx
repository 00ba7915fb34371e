import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import { SubscriptText } from '../text/SubscriptText.tsx';
import styles from './Headline.module.css';

interface SentencesProps {
  readonly text: string;
  readonly detail: string;
}

/** The term, the headline and its supporting sentence. */
export function HeadlineText({ term, ...sentences }: SentencesProps & { readonly term: number }) {
  return (
    <>
      <span className={styles.bullet}>
        <TermBullet term={term} size={46} label={`term ${term}`} />
      </span>
      <HeadlineSentences {...sentences} />
    </>
  );
}

/** The style sheet defines the type sizes for `data-shrink` from 0 to this number. */
const MAX_SHRINK_LEVEL = 3;

/** The bar has a fixed height, so that the cluster doesn't move. The text wraps, in the largest size that fits. */
export function HeadlineSentences({ text, detail: supportingSentence }: SentencesProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = ref.current!;
    const bar = element.parentElement!;
    const fit = () => {
      const { paddingTop, paddingBottom } = getComputedStyle(bar);
      const padding = Number.parseFloat(paddingTop) + Number.parseFloat(paddingBottom);
      for (let shrinkLevel = 0; shrinkLevel <= MAX_SHRINK_LEVEL; shrinkLevel++) {
        element.dataset['shrink'] = String(shrinkLevel);
        if (element.offsetHeight <= bar.clientHeight - padding) return;
      }
    };
    fit();
    window.addEventListener('resize', fit);
    return () => window.removeEventListener('resize', fit);
  }, [text, supportingSentence]);
  return (
    <div ref={ref} className={styles.text}>
      <h1 className={styles.title} title={text}>
        <SubscriptText text={text} />
      </h1>
      <p className={styles.support}>
        <SubscriptText text={supportingSentence} />
      </p>
    </div>
  );
}

/** The Raftarium logo: a rhombus with a horizontal bar, modeled on a railway signal. */
export function Logo() {
  return (
    <svg width="26" height="26" viewBox="0 0 26 26" aria-hidden="true">
      <path d="M13 1.5L24.5 13 13 24.5 1.5 13z" fill="none" stroke="currentColor" strokeWidth="2" />
      <path d="M4 13h18" stroke="currentColor" strokeWidth="5" />
    </svg>
  );
}
