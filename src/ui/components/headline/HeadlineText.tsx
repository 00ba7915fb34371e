import { useLayoutEffect, useRef } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import styles from './Headline.module.css';

/** Term, text and supporting line. */
export function HeadlineText(props: { readonly term: number; readonly text: string; readonly support: string }) {
  const { term, text, support } = props;
  return (
    <>
      <span className={styles.bullet}>
        <TermBullet term={term} size={46} label={`term ${term}`} />
      </span>
      <div className={styles.text}>
        <Title text={text} />
        <p className={styles.support}>{support}</p>
      </div>
    </>
  );
}

/** The headline never grows: a text that does not fit is set one step smaller, then cut off. */
function Title({ text }: { readonly text: string }) {
  const ref = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    const heading = ref.current;
    if (!heading) return;
    const fit = () => {
      delete heading.dataset['small'];
      if (heading.scrollWidth > heading.clientWidth) heading.dataset['small'] = '';
    };
    fit();
    window.addEventListener('resize', fit);
    return () => window.removeEventListener('resize', fit);
  }, [text]);
  return (
    <h1 ref={ref} className={styles.title} title={text}>
      {text}
    </h1>
  );
}

/** The mark of the house: a rhombus with a bar, the signal of a clear track. */
export function Logo() {
  return (
    <svg width="26" height="26" viewBox="0 0 26 26" aria-hidden="true">
      <path d="M13 1.5L24.5 13 13 24.5 1.5 13z" fill="none" stroke="currentColor" strokeWidth="2" />
      <path d="M4 13h18" stroke="currentColor" strokeWidth="5" />
    </svg>
  );
}
