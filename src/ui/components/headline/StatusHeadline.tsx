import { useLayoutEffect, useRef } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import { SubscriptText } from '../text/SubscriptText.tsx';
import styles from './StatusHeadline.module.css';

export interface StatusHeadlineProps {
  readonly term?: number;
  readonly text: string;
  /** The supporting sentence. */
  readonly detail: string;
  readonly isViolation?: boolean;
}

/** The style sheet defines the type sizes for `data-shrink` from 0 to this number. */
const MAX_SHRINK_LEVEL = 3;

/**
 * The term bullet, the state of the cluster, and a supporting sentence. The text takes the largest size that fits
 * `--headline-height`, so that the cluster below doesn't move when the text changes.
 */
export function StatusHeadline({ term, text, detail, isViolation = false }: StatusHeadlineProps) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const sentences = ref.current!;
    const headline = sentences.parentElement!;
    let fittedSize = '';
    const sizeOf = () => `${sentences.offsetWidth} ${sentences.offsetHeight}`;
    const fit = () => {
      const { minHeight, paddingTop, paddingBottom } = getComputedStyle(headline);
      const availableHeight =
        Number.parseFloat(minHeight) - Number.parseFloat(paddingTop) - Number.parseFloat(paddingBottom);
      for (let shrinkLevel = 0; shrinkLevel <= MAX_SHRINK_LEVEL; shrinkLevel++) {
        if (sentences.dataset['shrink'] !== String(shrinkLevel)) sentences.dataset['shrink'] = String(shrinkLevel);
        if (!(sentences.offsetHeight > availableHeight)) break;
      }
      fittedSize = sizeOf();
    };
    fit();
    // Fitting can change the observed size, which a ResizeObserver's own callback must not do.
    let frame = 0;
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      if (sizeOf() !== fittedSize) frame = requestAnimationFrame(fit);
    });
    observer.observe(sentences);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [text, detail]);
  return (
    <div className={styles.headline} data-violation={isViolation || undefined}>
      {term !== undefined && (
        <span className={styles.bullet}>
          <TermBullet term={term} size={40} label={`term ${term}`} />
        </span>
      )}
      <div ref={ref} className={styles.sentences}>
        <h1 className={styles.title}>
          <SubscriptText text={text} />
        </h1>
        <p className={styles.detail}>
          <SubscriptText text={detail} />
        </p>
      </div>
    </div>
  );
}
