import type { ReactNode, RefCallback } from 'react';
import styles from './time-axis.module.css';

/** A strip that slides sideways; what is drawn on it, `top` pixels down, may reach beyond it. */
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
