import { memo } from 'react';
import type { Micros } from '../../../sim/state/types.ts';
import { niceStep, TICK_SPACING, timeTicks } from '../../geometry/time-axis/ticks.ts';
import type { ScaledTimeRange } from '../../geometry/timeline/role-bars.ts';
import styles from './time-axis.module.css';

/**
 * Draws labeled ticks at round times. If `rows` is set, the labels go above the rows, and each tick becomes a grid line
 * that is `rows` pixels long, with a fainter line halfway to the next.
 */
export const TimeTicks = memo(function TimeTicks(props: ScaledTimeRange & { base: Micros; y?: number; rows?: number }) {
  const { base: originTime, from, to, scale: pixelsPerMicrosecond, y = 0, rows = 0 } = props;
  const halfTickX = (niceStep(TICK_SPACING / pixelsPerMicrosecond) * pixelsPerMicrosecond) / 2;
  return timeTicks(from, to, pixelsPerMicrosecond).map(({ at, text }) => (
    <g key={at} transform={`translate(${(at - originTime) * pixelsPerMicrosecond} ${y})`}>
      <path className={styles.tick} data-fine={rows > 0 || undefined} d={rows > 0 ? `M0,0V${rows}` : 'M0,2v6'} />
      {rows > 0 && <path className={styles.halfTick} d={`M${halfTickX},0V${rows}`} />}
      <text className={styles.tickText} textAnchor="middle" y={rows > 0 ? -8 : 18}>
        {text}
      </text>
    </g>
  ));
});
