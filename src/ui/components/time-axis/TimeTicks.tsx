import { memo } from 'react';
import type { Micros } from '../../../sim/state/types.ts';
import { niceStep, TICK_SPACING, timeTicks } from '../../geometry/time-axis/ticks.ts';
import type { ScaledTimeRange } from '../../geometry/timeline/role-bars.ts';
import styles from './time-axis.module.css';

interface Props extends ScaledTimeRange {
  readonly originTime: Micros;
  /** The y of the end of the grid lines that has the labels. */
  readonly y?: number;
  readonly gridLineLength: number;
  /** With the labels above, as in the larger space-time diagram, a fainter line runs halfway between two ticks. */
  readonly labelSide?: 'above' | 'below';
}

/** Draws labeled grid lines at round times. */
export const TimeTicks = memo(function TimeTicks(props: Props) {
  const { originTime, from, to, scale: pixelsPerMicrosecond, y = 0, gridLineLength, labelSide = 'above' } = props;
  const isAbove = labelSide === 'above';
  const halfTickX = (niceStep(TICK_SPACING / pixelsPerMicrosecond) * pixelsPerMicrosecond) / 2;
  return timeTicks(from, to, pixelsPerMicrosecond).map(({ at, text }) => (
    <g key={at} transform={`translate(${(at - originTime) * pixelsPerMicrosecond} ${y})`}>
      <path className={styles.tick} d={`M0,0V${isAbove ? gridLineLength : -gridLineLength}`} />
      {isAbove && <path className={styles.halfTick} d={`M${halfTickX},0V${gridLineLength}`} />}
      <text className={styles.tickText} textAnchor="middle" y={isAbove ? -8 : 17}>
        {`${text} s`}
      </text>
    </g>
  ));
});
