import { range } from 'd3';
import { memo } from 'react';
import { TermBulletShape } from '../../kit/glyphs/index.ts';
import { previewSegments, previewLayout, previewTimeRange } from '../../geometry/timeline/preview.ts';
import { partitionBandsOf } from '../../geometry/timeline/partition-bands.ts';
import { segmentAt } from '../../geometry/timeline/role-bars.ts';
import type { ScenarioPreview } from '../../store/index.ts';
import { PartitionBands } from '../timeline/shapes.tsx';
import { TileLines, bulletRadius, TileMarks } from '../timeline/tile-layers.tsx';
import { lifelineSegmentsInTile, type TimelineTile } from '../timeline/tiles.ts';
import { PreviewLogs } from './PreviewLogs.tsx';
import styles from './Preview.module.css';

/**
 * A thumbnail of a scenario's timeline or final logs. Until the preview is available, it shows five placeholder lines.
 */
export const PreviewPicture = memo(function PreviewPicture(props: {
  readonly preview: ScenarioPreview | null;
  /** Whether to show the logs instead of the timeline. */
  readonly showsLogs: boolean;
  /** The cluster size to assume until the preview is available. */
  readonly defaultServerCount: number;
}) {
  const { preview, showsLogs, defaultServerCount } = props;
  const serverCount = preview?.serverCount ?? defaultServerCount;
  const { width, height, left, rowSpacing, firstRowY, fontScale } = previewLayout(preview ? serverCount : 5);
  return (
    <svg className={styles.preview} viewBox={`0 0 ${width} ${height}`} data-known={preview !== null} aria-hidden="true">
      {preview ? (
        <>
          {range(serverCount).map((i) => (
            <text key={i} className={styles.id} x={12} y={firstRowY + i * rowSpacing + 5} fontSize={13 * fontScale}>
              S{i + 1}
            </text>
          ))}
          {showsLogs ? <PreviewLogs preview={preview} /> : <Timeline preview={preview} />}
        </>
      ) : (
        range(5).map((i) => (
          <line
            key={i}
            className={styles.line}
            x1={left}
            x2={width - 12}
            y1={firstRowY + i * rowSpacing}
            y2={firstRowY + i * rowSpacing}
          />
        ))
      )}
    </svg>
  );
});

/** Draws the whole scenario as one tile (a time slice of the timeline), without an axis or labels. */
function Timeline({ preview }: { readonly preview: ScenarioPreview }) {
  const { timeline, end, serverCount } = preview;
  const { left, contentWidth, rowSpacing, firstRowY } = previewLayout(serverCount);
  const serverIds = range(1, serverCount + 1);
  const timeRange = previewTimeRange(timeline, end, contentWidth);
  const { from, to, scale } = timeRange;
  const tile: TimelineTile = { index: 0, from, to, timeline };
  const tracks = timeline.tracks.map(({ server, segments }) => ({
    server,
    segments: previewSegments(segments, timeRange),
  }));
  const simplifiedTile: TimelineTile = { ...tile, timeline: { ...timeline, tracks } };
  const tileProps = { scale, x: 0, serverIds, rowHeight: rowSpacing };
  return (
    <g className={styles.timeline} transform={`translate(${left} ${firstRowY - rowSpacing / 2})`}>
      <PartitionBands
        bands={partitionBandsOf(timeline.partitions, serverIds, rowSpacing)}
        from={from}
        to={to}
        scale={scale}
        rowHeight={rowSpacing}
      />
      <TileLines tile={tile} {...tileProps} />
      <TileMarks tile={simplifiedTile} {...tileProps} />
      {from > 0 &&
        serverIds.map((id, i) => {
          const segment = segmentAt(lifelineSegmentsInTile(simplifiedTile, id), from);
          if (!segment || segment.status === 'down' || segment.at === from) return null;
          return (
            <TermBulletShape
              key={id}
              term={segment.term}
              radius={bulletRadius(rowSpacing)}
              y={(i + 0.5) * rowSpacing}
            />
          );
        })}
    </g>
  );
}
