import { Fragment, type ReactNode } from 'react';
import type { FooterContent, FooterLayout } from './layout.ts';
import styles from './SlideFooter.module.css';
import { SlideText } from './SlideText.tsx';

interface Props {
  readonly paragraphs: FooterContent['paragraphs'];
  readonly layout: FooterLayout;
  readonly height: number;
  /** The options of a question. */
  readonly children?: ReactNode;
}

/** The caption and the question below a slide's picture. */
export function SlideFooter({ paragraphs, layout: { fontSize, hasColumns }, height, children }: Props) {
  return (
    <div className={styles.footer} style={{ fontSize, minHeight: height }} data-slide-footer="">
      <div className={hasColumns ? styles.columns : styles.paragraphs}>
        {paragraphs.map((runs, i) => (
          <p key={i}>
            {runs.map(({ text, isBold }, j) => {
              const Tag = isBold ? 'b' : Fragment;
              return (
                text !== '' && (
                  <Tag key={j}>
                    <SlideText text={text} />{' '}
                  </Tag>
                )
              );
            })}
          </p>
        ))}
      </div>
      {children}
    </div>
  );
}
