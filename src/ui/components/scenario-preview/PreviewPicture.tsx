import { range } from 'd3';
import { memo } from 'react';
import { TermBulletShape } from '../../kit/glyphs/index.ts';
import { previewPieces, previewLayout, previewTimeRange } from '../../geometry/timeline/preview.ts';
import { partitionBandsOf } from '../../geometry/timeline/partition-bands.ts';
import { pieceAt } from '../../geometry/timeline/role-bars.ts';
import type { ScenarioPreview } from '../../store/index.ts';
import { PartitionBands } from '../timeline/shapes.tsx';
import { TileLines, bulletRadius, TileMarks } from '../timeline/tile-layers.tsx';
import { tilePieces, type TimelineTile } from '../timeline/tiles.ts';
import { PreviewLogs } from './PreviewLogs.tsx';
import styles from './Preview.module.css';

/** How a scenario ends, in the grammar of the timeline or of the logs; five lines where that is not known. */
export const PreviewPicture = memo(function PreviewPicture(props: {
  readonly preview: ScenarioPreview | null;
  /** Its logs in place of its history. */
  readonly showsLogs: boolean;
  /** Of the cluster, for the rows that stand there until the preview does. */
  readonly servers: number;
}) {
  const { preview, showsLogs, servers } = props;
  const size = preview?.size ?? servers;
  const { width, height, left, row, first, shrunk } = previewLayout(preview ? size : 5);
  return (
    <svg className={styles.preview} viewBox={`0 0 ${width} ${height}`} data-known={preview !== null} aria-hidden="true">
      {preview ? (
        <>
          {range(size).map((i) => (
            <text key={i} className={styles.id} x={12} y={first + i * row + 5} fontSize={13 * shrunk}>
              S{i + 1}
            </text>
          ))}
          {showsLogs ? <PreviewLogs preview={preview} /> : <Timeline preview={preview} />}
        </>
      ) : (
        range(5).map((i) => (
          <line key={i} className={styles.line} x1={left} x2={width - 12} y1={first + i * row} y2={first + i * row} />
        ))
      )}
    </svg>
  );
});

/** The timeline of a scenario up to its end: one tile without axis and words. */
function Timeline({ preview }: { readonly preview: ScenarioPreview }) {
  const { timeline, end, size } = preview;
  const { left, room, row, first } = previewLayout(size);
  const ids = range(1, size + 1);
  const stretch = previewTimeRange(timeline, end, room);
  const { from, to, scale } = stretch;
  const tile: TimelineTile = { index: 0, from, to, timeline };
  const tracks = timeline.tracks.map(({ server, pieces }) => ({ server, pieces: previewPieces(pieces, stretch) }));
  const told: TimelineTile = { ...tile, timeline: { ...timeline, tracks } };
  const part = { scale, x: 0, ids, row };
  return (
    <g className={styles.timeline} transform={`translate(${left} ${first - row / 2})`}>
      <PartitionBands
        bands={partitionBandsOf(timeline.partitions, ids, row)}
        from={from}
        to={to}
        scale={scale}
        row={row}
      />
      <TileLines tile={tile} {...part} />
      <TileMarks tile={told} {...part} />
      {from > 0 &&
        ids.map((id, i) => {
          const piece = pieceAt(tilePieces(told, id), from);
          if (!piece || piece.status === 'down' || piece.at === from) return null;
          return <TermBulletShape key={id} term={piece.term} radius={bulletRadius(row)} y={(i + 0.5) * row} />;
        })}
    </g>
  );
}
