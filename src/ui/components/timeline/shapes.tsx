/** What every picture of history draws alike: lives, messages, folded heartbeats and the hatching of partitions. */
import { memo } from 'react';
import { FaultShape, MessageShape, TermBulletShape } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import { horizontalLinesPath } from '../../geometry/paths.ts';
import type { Point } from '../../geometry/plane.ts';
import { bracketPath, bracketText, type FoldedRounds } from '../../geometry/timeline/heartbeat-rounds.ts';
import { type TimelineBand, bandHeight, bandSpan } from '../../geometry/timeline/partition-bands.ts';
import type { RoleBar, layOutRow, ScaledTimeRange } from '../../geometry/timeline/role-bars.ts';
import { dropOverlappingSigns, type RowSign, type StrokePath } from '../../geometry/timeline/strokes.ts';
import styles from './shapes.module.css';

/** How high the lives of servers are drawn. */
interface LifelineHeights {
  readonly follower: number;
  /** Of pre-candidates too. */
  readonly candidate: number;
  readonly leader: number;
  /** Of who paused without leading. */
  readonly paused: number;
}

/** A stretch of a server's life about `y`: role as thickness, term as colour, crash as a gap (design §4.5). */
export function Lifeline({ bar, y, heights }: { bar: RoleBar; y: number; heights: LifelineHeights }) {
  const { x, width, look, term, role } = bar;
  const slot = termColorSlot(term);
  if (look === 'down') return <path className={styles.down} d={horizontalLinesPath(x, width, y)} />;
  if (look === 'follower')
    return (
      <path
        data-term={slot}
        className={styles.follower}
        strokeWidth={heights.follower}
        d={horizontalLinesPath(x, width, y)}
      />
    );
  const kind = look === 'preCandidate' ? 'candidate' : look;
  const height = look === 'paused' && role === 'leader' ? heights.leader : heights[kind];
  const top = y - height / 2;
  return (
    <g data-term={slot} className={styles[look]}>
      <rect x={x} y={top} width={width} height={height} />
      <path d={horizontalLinesPath(x, width, top, y + height / 2)} />
    </g>
  );
}

/** What stands on a server's life: bullets of new terms, larger for a candidate, and signs of faults. */
export function RowMarks(props: {
  row: Pick<ReturnType<typeof layOutRow>, 'bullets' | 'signs'>;
  x?: number;
  y: number;
  radius: number;
  candidate: number;
  unit: number;
}) {
  const { row, x = 0, y, radius, candidate, unit } = props;
  return (
    <>
      {row.bullets.map((bullet, i) => (
        <TermBulletShape
          key={i}
          term={bullet.term}
          radius={bullet.role === 'candidate' ? candidate : radius}
          x={x + bullet.x}
          y={y}
        />
      ))}
      {row.signs.map((sign, i) => (
        <g key={i} transform={`translate(${x + sign.x} ${y})`}>
          <FaultShape kind={sign.kind} unit={unit} />
        </g>
      ))}
    </>
  );
}

/** Messages, as few paths as there are looks and terms; how thick they are says the style sheet of the picture. */
export function StrokePaths({ paths, looks }: { paths: readonly StrokePath[]; looks: CSSModuleClasses }) {
  return paths.map(({ key, look, term, lines, dots }) => (
    <g key={key} data-term={termColorSlot(term)} data-look={look} className={looks.stroke}>
      <path d={lines} />
      {dots !== '' && <path className={looks.dots} d={dots} />}
    </g>
  ));
}

/** Where requests arrived that get no answer: hollow dots, over the lives. */
export function IgnoredRequestMarks({ at, radius }: { at: readonly Point[]; radius: number }) {
  return at.map(({ x, y }) => <circle key={`${x} ${y}`} className={styles.ignored} cx={x} cy={y} r={radius} />);
}

/** On its row, whoever asks how the others would vote: no term begins there, so its bullet has no number. */
export const PreVoteMarks = memo(function PreVoteMarks({ asks, radius }: { asks: readonly RowSign[]; radius: number }) {
  const size = radius * 1.35;
  return asks.map(({ x, y, term }) => (
    <g key={`${x} ${y}`} className={styles.ask} data-term={termColorSlot(term)} transform={`translate(${x} ${y})`}>
      <circle r={radius} pathLength={10} />
      <text y={size * 0.36} fontSize={size}>
        ?
      </text>
    </g>
  ));
});

/** Where messages were lost. */
export const LostMessageMarks = ({ path }: { path: string }) =>
  path !== '' && <path className={styles.cross} d={path} />;

const FOOT = 4;

/** Signs of snapshots stand so many pixels apart: a server may take many. */
const COMPACTION_MARK_SPACING = 16;

/** On its row, whenever a server has put the beginning of its log into a snapshot. */
export const CompactionMarks = memo(function CompactionMarks({
  packs,
  unit,
}: {
  packs: readonly RowSign[];
  unit: number;
}) {
  return dropOverlappingSigns(packs, COMPACTION_MARK_SPACING).map(({ x, y, term }) => (
    <g key={`${x} ${y}`} transform={`translate(${x} ${y})`}>
      <MessageShape kind="snapshot" term={term} unit={unit} />
    </g>
  ));
});

/** Folded heartbeat rounds: a tick each, or a bracket over so many; `rise` pixels above the middle of the row. */
export const HeartbeatRounds = memo(function HeartbeatRounds({ rounds, rise }: { rounds: FoldedRounds; rise: number }) {
  return (
    <>
      {rounds.ticks.map(({ term, lines }) => (
        <path key={term} className={styles.beat} d={lines} />
      ))}
      {rounds.brackets.map((bracket) => {
        const y = bracket.y - rise;
        return (
          <g key={`${bracket.y} ${bracket.from}`} className={styles.bracket}>
            <path d={bracketPath(bracket, y - FOOT, FOOT)} />
            <text x={(bracket.from + bracket.to) / 2} y={y - 1}>
              {bracketText(bracket.count)}
            </text>
          </g>
        );
      })}
    </>
  );
});

/** The hatching of partitions between rows, from `from` to `to`; x = 0 is at `from`. */
export const PartitionBands = memo(function PartitionBands(
  props: ScaledTimeRange & { bands: readonly TimelineBand[]; row: number },
) {
  const { bands, from, to, scale, row } = props;
  const height = bandHeight(row);
  return bands.map((band, i) => {
    const span = bandSpan(band, { from, to, scale });
    if (!span) return null;
    const top = band.y - height / 2;
    return (
      <g key={i}>
        <rect className={styles.band} x={span.x} y={top} width={span.width} height={height} />
        <path className={styles.bandEdge} d={horizontalLinesPath(span.x, span.width, top, top + height)} />
      </g>
    );
  });
});
