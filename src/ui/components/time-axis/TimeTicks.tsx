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
  const ticks = timeTicks(from, to, pixelsPerMicrosecond).map((tick) => ({
    ...tick,
    x: (tick.at - originTime) * pixelsPerMicrosecond,
  }));
  const gridLinesPath = (offset: number) =>
    ticks.map(({ x }) => `M${x + offset},${y}v${isAbove ? gridLineLength : -gridLineLength}`).join('');
  // The lines share one path and have no transforms, because Chromium would give each transformed tick its own layer.
  return (
    <>
      <path className={styles.tick} d={gridLinesPath(0)} />
      {isAbove && <path className={styles.halfTick} d={gridLinesPath(halfTickX)} />}
      {ticks.map(({ at, x, text }) => (
        <text key={at} className={styles.tickText} textAnchor="middle" x={x} y={y + (isAbove ? -8 : 17)}>
          {`${text} s`}
        </text>
      ))}
    </>
  );
});
