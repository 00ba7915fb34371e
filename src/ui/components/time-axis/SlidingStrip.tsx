import type { ReactNode, RefCallback } from 'react';
import styles from './time-axis.module.css';

/**
 * A strip that is moved horizontally through the `moving` ref. Its SVG content is offset by `top` pixels and may
 * overflow the strip.
 */
export function SlidingStrip(props: {
  readonly moving: RefCallback<HTMLElement>;
  readonly top?: number;
  readonly dim?: boolean;
  readonly children: ReactNode;
}) {
  const { moving, top = 0, dim, children } = props;
  return (
    <div className={styles.strip} ref={moving} data-dim={dim || undefined}>
      <svg width="1" height="1">
        <g transform={`translate(0 ${top})`}>{children}</g>
      </svg>
    </div>
  );
}
