import type { ReactNode, RefCallback } from 'react';
import styles from './time-axis.module.css';

/** A wide SVG drawing that the caller slides horizontally through `stripRef`. Its content is offset by `top` pixels. */
export function SlidingStrip(props: {
  readonly stripRef: RefCallback<HTMLElement>;
  readonly top?: number;
  readonly isDimmed?: boolean;
  readonly children: ReactNode;
}) {
  const { stripRef, top = 0, isDimmed, children } = props;
  return (
    <div className={styles.strip} ref={stripRef} data-dim={isDimmed || undefined}>
      <svg width="1" height="1">
        <g transform={`translate(0 ${top})`}>{children}</g>
      </svg>
    </div>
  );
}
