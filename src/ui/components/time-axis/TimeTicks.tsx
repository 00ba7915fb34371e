import { memo, type ReactNode } from 'react';
import type { Micros } from '../../../sim/state/types.ts';
import { niceStep, TICK_SPACING, timeTicks } from '../../geometry/time-axis/ticks.ts';
import type { ScaledTimeRange } from '../../geometry/timeline/role-bars.ts';
import styles from './time-axis.module.css';

interface Props extends ScaledTimeRange {
  /** The time at x = 0. */
  readonly originTime: Micros;
  /** The y at which the grid lines start, next to their labels. */
  readonly y?: number;
  readonly gridLineLength: number;
  /** With the labels above, as in the larger space-time diagram, a fainter line runs halfway between two ticks. */
  readonly labelSide?: 'above' | 'below';
}

/** Draws labeled grid lines at round times. */
export const TimeTicks = memo(function TimeTicks(props: Props) {
  const { originTime, from, to, scale: pixelsPerMicrosecond, y = 0, gridLineLength, labelSide = 'above' } = props;
  const isAbove = labelSide === 'above';
  const halfTickSpacing = (niceStep(TICK_SPACING / pixelsPerMicrosecond) * pixelsPerMicrosecond) / 2;
  const ticks = timeTicks(from, to, pixelsPerMicrosecond).map(({ at, text }) => ({
    x: (at - originTime) * pixelsPerMicrosecond,
    label: `${text} s`,
  }));
  const signedLength = isAbove ? gridLineLength : -gridLineLength;
  return (
    <>
      <GridLines ticks={ticks} y={y} length={signedLength} />
      {isAbove && <path className={styles.halfTick} d={gridLinesPath(ticks, halfTickSpacing, y, signedLength)} />}
      <TickLabels ticks={ticks} y={y + (isAbove ? -8 : 17)} />
    </>
  );
});

interface TicksProps {
  readonly ticks: readonly { readonly x: number; readonly label: string }[];
  readonly y: number;
}

/** The lines share one path and have no transforms, because Chromium would give each transformed tick its own layer. */
const gridLinesPath = (ticks: TicksProps['ticks'], offset: number, y: number, length: number): string =>
  ticks.map(({ x }) => `M${x + offset},${y}v${length}`).join('');

export const GridLines = ({ ticks, y, length }: TicksProps & { readonly length: number }): ReactNode => (
  <path className={styles.tick} d={gridLinesPath(ticks, 0, y, length)} />
);

export const TickLabels = ({ ticks, y }: TicksProps): ReactNode =>
  ticks.map(({ x, label }) => (
    <text key={label} className={styles.tickText} textAnchor="middle" x={x} y={y}>
      {label}
    </text>
  ));
