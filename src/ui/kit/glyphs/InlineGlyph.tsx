import type { ReactNode } from 'react';
import styles from './glyphs.module.css';

interface InlineGlyphProps {
  /** The width and height, in pixels. */
  readonly size: number;
  /** The accessible name. Without one, the icon is hidden from screen readers. */
  readonly label?: string | undefined;
  /** Half the width of the drawing, in its own units. */
  readonly halfWidth: number;
  readonly children: ReactNode;
}

/** Wraps a drawing that is centered on (0, 0) in its own inline `svg` element. */
export function InlineGlyph({ size, label, halfWidth, children }: InlineGlyphProps) {
  return (
    <svg
      className={styles.icon}
      width={size}
      height={size}
      viewBox={`${-halfWidth} ${-halfWidth} ${2 * halfWidth} ${2 * halfWidth}`}
      {...(label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': true })}
    >
      {children}
    </svg>
  );
}
