import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import { SubscriptText } from '../text/SubscriptText.tsx';
import styles from './Headline.module.css';

interface SentencesProps {
  readonly text: string;
  readonly support: string;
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
const SMALLEST = 3;

/** The bar has a fixed height, so that the cluster doesn't move. The text wraps, in the largest size that fits. */
export function HeadlineSentences({ text, support }: SentencesProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = ref.current!;
    const bar = element.parentElement!;
    const fit = () => {
      const { paddingTop, paddingBottom } = getComputedStyle(bar);
      const padding = Number.parseFloat(paddingTop) + Number.parseFloat(paddingBottom);
      for (let step = 0; step <= SMALLEST; step++) {
        element.dataset['shrink'] = String(step);
        if (element.offsetHeight <= bar.clientHeight - padding) return;
      }
    };
    fit();
    window.addEventListener('resize', fit);
    return () => window.removeEventListener('resize', fit);
  }, [text, support]);
  return (
    <div ref={ref} className={styles.text}>
      <h1 className={styles.title} title={text}>
        <SubscriptText text={text} />
      </h1>
      <p className={styles.support}>
        <SubscriptText text={support} />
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
