import { memo } from 'react';
import type { Micros } from '../../../sim/state/types.ts';
import { niceStep, TICK_SPACING, timeTicks } from '../../geometry/time-axis/ticks.ts';
import type { ScaledTimeRange } from '../../geometry/timeline/role-bars.ts';
import styles from './time-axis.module.css';

/**
 * Draws labeled ticks at round times. If `gridLineLength` is set, the labels go above the rows, and each tick becomes a
 * grid line of that many pixels, with a fainter line halfway to the next.
 */
export const TimeTicks = memo(function TimeTicks(
  props: ScaledTimeRange & { originTime: Micros; y?: number; gridLineLength?: number },
) {
  const { originTime, from, to, scale: pixelsPerMicrosecond, y = 0, gridLineLength = 0 } = props;
  const halfTickX = (niceStep(TICK_SPACING / pixelsPerMicrosecond) * pixelsPerMicrosecond) / 2;
  return timeTicks(from, to, pixelsPerMicrosecond).map(({ at, text }) => (
    <g key={at} transform={`translate(${(at - originTime) * pixelsPerMicrosecond} ${y})`}>
      <path
        className={styles.tick}
        data-fine={gridLineLength > 0 || undefined}
        d={gridLineLength > 0 ? `M0,0V${gridLineLength}` : 'M0,2v6'}
      />
      {gridLineLength > 0 && <path className={styles.halfTick} d={`M${halfTickX},0V${gridLineLength}`} />}
      <text className={styles.tickText} textAnchor="middle" y={gridLineLength > 0 ? -8 : 18}>
        {text}
      </text>
    </g>
  ));
});
