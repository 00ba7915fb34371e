import { range } from 'd3';
import type { ReactNode } from 'react';
import type { RolePeriod } from '../../../../workers/log-viewer/queries/types.ts';
import { Lifeline, LostMessageMarks, PartitionBands } from '../../../components/timeline/shapes.tsx';
import { crossesPath, horizontalLinesPath, segmentsPath } from '../../../geometry/paths.ts';
import { distance, pointBetween } from '../../../geometry/plane.ts';
import { TermBulletShape } from '../../../kit/glyphs/index.ts';
import { termColorSlot } from '../../../kit/term-colors.ts';
import { MARK_RADIUS, MarkShape } from './MarkShape.tsx';
import { markY, type PlacedArrow, type PlotLayout, rowY } from './plot-layout.ts';
import styles from './PlotRows.module.css';
import { positionOfMark } from './use-viewport.ts';

interface LayerProps {
  readonly plot: PlotLayout;
}

const LIFELINE_HEIGHTS = { follower: 3, candidate: 7, leader: 15, paused: 0 };
const TICK_HALF_HEIGHT = 4;
const SELECTION_RADIUS = 17;

/** The rows of the timeline, with the selected event and its messages highlighted. */
export function PlotRows({ plot }: LayerProps): ReactNode {
  const { axis, scale, width, rowHeight, rowCount, arrows, selected } = plot;
  const height = rowCount * rowHeight;
  const x = scale.xOf(positionOfMark(selected, axis));
  const selectedArrows = arrows.filter(({ message }) =>
    [message.sendObservation, message.receiveObservation].includes(selected.observation),
  );
  return (
    <svg className={styles.rows} width={width} height={height} aria-hidden="true">
      <Background plot={plot} />
      <Lifelines plot={plot} />
      <path className={styles.playhead} d={`M${x},0V${height}`} />
      <g data-selected="">
        <Arrows arrows={selectedArrows} />
      </g>
      <circle className={styles.selection} cx={x} cy={markY(selected, rowHeight)} r={SELECTION_RADIUS} />
      <Symbols plot={plot} />
    </svg>
  );
}

function Background({ plot }: LayerProps): ReactNode {
  const { timeline, scale, width, rowHeight, rowCount, ticks, flags, finding } = plot;
  const { xOf } = scale;
  const height = rowCount * rowHeight;
  const violation =
    finding?.isProven && flags.find((flag) => flag.observation === finding.evidence.at(-1)?.observation);
  const cuts = (timeline?.partitions ?? []).map(({ from, to, sides }) => ({ at: xOf(from), until: xOf(to), sides }));
  const rows = range(rowCount);
  // A band separates each two adjacent rows that are on different sides.
  const bands = cuts.flatMap((cut) => {
    const sideOf = (row: number) => cut.sides.findIndex((side) => side.includes(row));
    const borders = rows.filter((row) => row > 0 && sideOf(row) !== sideOf(row - 1));
    return borders.map((row) => ({ ...cut, y: row * rowHeight }));
  });
  return (
    <>
      {violation && (
        <rect className={styles.afterViolation} x={violation.x} width={width - violation.x} height={height} />
      )}
      {timeline?.leaderless.map(({ from, to }) => (
        <LeaderlessBand key={from} x={xOf(from)} width={xOf(to) - xOf(from)} height={height} />
      ))}
      <path className={styles.grid} d={ticks.map(({ x }) => `M${x},0V${height}`).join('')} />
      <PartitionBands bands={bands} from={0} to={width} scale={1} rowHeight={0} />
      {flags.map(({ x, y, left }) => (
        <g key={left} className={styles.flag} data-warning={finding?.isProven ? undefined : ''}>
          <path d={`M${x},0V${y}`} />
        </g>
      ))}
    </>
  );
}

/** The dark edge tells a very short period from a grid line. */
export function LeaderlessBand({ x, width, height }: Readonly<Record<'x' | 'width' | 'height', number>>): ReactNode {
  const span = { x, width: Math.max(3, width) };
  return (
    <g className={styles.leaderless}>
      <rect {...span} height={height} opacity={0.12} />
      <rect {...span} y={height - 3} height={3} />
    </g>
  );
}

function Lifelines({ plot }: LayerProps): ReactNode {
  const { timeline, scale, rowHeight, marks, arrows } = plot;
  function draw({ from, to, role, term, status }: RolePeriod, y: number, key: number): ReactNode {
    const [x, width] = [scale.xOf(from), (to - from) * scale.pixelsPerUnit];
    if (width <= 0) return null;
    if (status === 'up' && role === null)
      return <path key={key} className={styles.unknownRole} d={horizontalLinesPath(x, width, y)} />;
    const knownRole = role ?? 'follower';
    const bar = { x, width, role: knownRole, term: term ?? 0, barStyle: status === 'up' ? knownRole : 'down' } as const;
    return <Lifeline key={key} bar={bar} y={y} heights={LIFELINE_HEIGHTS} />;
  }
  const lineTicks = marks.map(({ x, y }) => ({ a: { x, y: y - TICK_HALF_HEIGHT }, b: { x, y: y + TICK_HALF_HEIGHT } }));
  return (
    <>
      <Arrows arrows={arrows} />
      {timeline?.rows.map((periods, row) => (
        <g key={row}>{periods.map((period, i) => draw(period, rowY(row, rowHeight), i))}</g>
      ))}
      <path className={styles.lineTicks} d={segmentsPath(lineTicks)} />
    </>
  );
}

function Symbols({ plot }: LayerProps): ReactNode {
  const { termBullets, symbols, labels } = plot;
  return (
    <>
      {termBullets.map(({ term, x, y }) => (
        <TermBulletShape key={`${x} ${y}`} {...{ term, x, y }} radius={MARK_RADIUS} rimCount={0} />
      ))}
      {symbols.map(({ mark: { observation, kind, role, term }, x, y }) => (
        <g key={observation} transform={`translate(${x} ${y})`}>
          <MarkShape {...{ kind, role, term }} />
        </g>
      ))}
      {labels.map(({ x, y, anchor, text, isCited }) => (
        <text
          key={`${x} ${y}`}
          className={styles.label}
          {...{ x, y }}
          textAnchor={anchor}
          data-cited={isCited || undefined}
        >
          {text}
        </text>
      ))}
    </>
  );
}

function Arrows({ arrows }: { readonly arrows: readonly PlacedArrow[] }): ReactNode {
  const lostEnds = arrows.filter(({ message }) => message.isLost).map(({ end }) => end);
  return (
    <>
      {arrows.map((arrow, i) => (
        <path
          key={i}
          className={styles.arrow}
          d={arrowPath(arrow)}
          data-term={termColorSlot(arrow.message.term ?? 0)}
          data-routine={arrow.message.isRoutine || undefined}
          data-undelivered={arrow.message.receivedAt === null || undefined}
        />
      ))}
      <LostMessageMarks path={crossesPath(lostEnds, 3)} />
    </>
  );
}

const ARROWHEAD = { length: 6, halfWidth: 3, gap: 3 };

/** Only a message that arrives has an arrowhead. */
function arrowPath({ message, start, end }: PlacedArrow): string {
  if (message.receivedAt === null) return segmentsPath([{ a: start, b: end }]);
  const length = distance(start, end);
  const tip = pointBetween(end, start, ARROWHEAD.gap / length);
  const base = pointBetween(end, start, (ARROWHEAD.gap + ARROWHEAD.length) / length);
  const [dx, dy] = [end.y - start.y, start.x - end.x].map((side) => (side * ARROWHEAD.halfWidth) / length);
  const corners = [1, -1].map((sign) => ({ x: base.x + sign * dx!, y: base.y + sign * dy! }));
  return segmentsPath([start, ...corners].map((a) => ({ a, b: tip })));
}
