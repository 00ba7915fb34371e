import { memo, useMemo } from 'react';
import { termColorSlot } from '../../kit/term-colors.ts';
import { partitionBandsOf, stopAtBands } from '../../geometry/timeline/partition-bands.ts';
import { pieceAt, layOutRow } from '../../geometry/timeline/role-bars.ts';
import { layOutTileStrokes } from '../../geometry/timeline/strokes.ts';
import {
  PreVoteMarks,
  LostMessageMarks,
  IgnoredRequestMarks,
  Lifeline,
  CompactionMarks,
  HeartbeatRounds,
  RowMarks,
  StrokePaths,
} from './shapes.tsx';
import { tilePieces, snapshotsOf, type TimelineTile } from './tiles.ts';
import styles from './Timeline.module.css';

interface TileProps {
  readonly tile: TimelineTile;
  /** Pixels per microsecond. */
  readonly scale: number;
  /** The x of the tile's left edge within the strip. */
  readonly x: number;
  readonly ids: readonly number[];
  readonly row: number;
}

/**
 * Returns the y of the middle of a server's row, measured from the top of the first row. Returns undefined if the row
 * is hidden.
 */
export function timelineRowY(ids: readonly number[], row: number, server: number): number | undefined {
  const position = ids.indexOf(server);
  return position < 0 ? undefined : (position + 0.5) * row;
}

/** Half the height of a leader's bar. */
export const leaderBarHalfHeight = (row: number): number => Math.max(5.2, row / 6);
export const bulletRadius = (row: number): number => (row < 21 ? 9.5 : 10);

/** Lays out a tile's messages, lifelines and snapshot marks. */
function useTileLayout({ tile, scale, ids, row }: TileProps) {
  return useMemo(() => {
    const stop = stopAtBands(partitionBandsOf(tile.timeline.partitions, ids, row), row);
    const timeRange = { from: tile.from, to: tile.to, scale };
    return {
      strokes: layOutTileStrokes(tile.timeline.messages, timeRange, (server) => timelineRowY(ids, row, server), stop),
      rows: ids.map((id) => layOutRow(tilePieces(tile, id), timeRange)),
      snapshots: snapshotsOf(tile).flatMap(({ server, at }) => {
        const y = timelineRowY(ids, row, server);
        const term = pieceAt(tilePieces(tile, server), at)?.term ?? 0;
        return y === undefined ? [] : [{ x: (at - tile.from) * scale, y, term }];
      }),
    };
  }, [tile, scale, ids, row]);
}

/** Draws a tile's messages and lifelines. */
export const TileLines = memo(function TileLines(props: TileProps) {
  const { x, ids, row } = props;
  const { strokes, rows } = useTileLayout(props);
  const leader = 2 * leaderBarHalfHeight(row);
  const heights = { follower: row < 30 ? 3 : 3.5, candidate: row / 4, leader, paused: 8 };
  return (
    <g transform={`translate(${x} 0)`}>
      <StrokePaths paths={strokes.paths} classes={styles} />
      {rows.map(({ bars }, i) =>
        bars.map((bar, j) => <Lifeline key={`${ids[i]} ${j}`} bar={bar} y={(i + 0.5) * row} heights={heights} />),
      )}
      <HeartbeatRounds rounds={strokes.rounds} rise={leader / 2 + 2} />
    </g>
  );
});

/**
 * Draws the marks on a tile's rows, such as new terms, faults and lost messages. `until` is the x at which the marks
 * stop.
 */
export const TileMarks = memo(function TileMarks(props: TileProps & { until?: number }) {
  const { x, ids, row, until = Infinity } = props;
  const { strokes, rows, snapshots } = useTileLayout(props);
  const radius = bulletRadius(row);
  const isShown = (mark: { readonly x: number }) => mark.x <= until;
  return (
    <g transform={`translate(${x} 0)`}>
      <LostMessageMarks path={strokes.crosses} />
      <IgnoredRequestMarks at={strokes.ignored.filter(isShown)} radius={4} />
      <PreVoteMarks preVotes={strokes.preVotes.filter(isShown)} radius={radius} />
      <CompactionMarks snapshots={snapshots.filter(isShown)} unit={6} />
      {rows.map(({ bullets, signs }, i) => (
        <g key={ids[i]}>
          <RowMarks
            row={{ bullets: bullets.filter(isShown), signs: signs.filter(isShown) }}
            y={(i + 0.5) * row}
            radius={radius}
            candidate={radius + 1}
            unit={7}
          />
        </g>
      ))}
    </g>
  );
});

/** Draws dotted lines to where a tile's in-flight messages will arrive, beyond the playhead. */
export const TilePendingArrivals = memo(function TilePendingArrivals({ tile, scale, x, ids, row }: TileProps) {
  const paths = useMemo(() => {
    const flying = tile.timeline.messages.filter(({ end }) => end === 'flying');
    const timeRange = { from: tile.from, to: tile.to, scale };
    return layOutTileStrokes(flying, timeRange, (server) => timelineRowY(ids, row, server)).paths;
  }, [tile, scale, ids, row]);
  if (paths.length === 0) return null;
  return (
    <g transform={`translate(${x} 0)`}>
      {paths.map(({ key, look, term, lines }) => (
        <path key={key} data-term={termColorSlot(term)} data-look={look} className={styles.ahead} d={lines} />
      ))}
    </g>
  );
});
