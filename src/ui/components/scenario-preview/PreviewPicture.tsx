import { range } from 'd3';
import { memo } from 'react';
import { FaultShape, TermBulletShape } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import { cutCornersPath, cutCornersFootPath } from '../../geometry/logs/cut-corners.ts';
import {
  CELL_GAP,
  entryState,
  columnLayout,
  entryAt,
  hasUnsafeCommitIndex,
  visibleIndexRange,
} from '../../geometry/logs/cells.ts';
import { previewPieces, previewLayout, previewTimeRange } from '../../geometry/timeline/preview.ts';
import { textWidth } from '../../geometry/text-width.ts';
import { partitionBandsOf } from '../../geometry/timeline/partition-bands.ts';
import { pieceAt } from '../../geometry/timeline/role-bars.ts';
import { formatUpTo } from '../../../narration/core/numbers.ts';
import type { ScenarioPreview } from '../../store/index.ts';
import { PartitionBands } from '../timeline/shapes.tsx';
import { TileLines, bulletRadius, TileMarks } from '../timeline/tile-layers.tsx';
import { tilePieces, type TimelineTile } from '../timeline/tiles.ts';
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
          {showsLogs ? <Logs preview={preview} /> : <Timeline preview={preview} />}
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

/** Cells are wider than they are high, and leave each row some air. */
const HIGHEST = 25;
const WIDEST = 120;

/** The logs at the end of a scenario, terms alone. */
function Logs({ preview }: { readonly preview: ScenarioPreview }) {
  const { logs, servers, size } = preview;
  const { left, room, row, first, shrunk } = previewLayout(size);
  const columns = columnLayout(room, logs.entries, true);
  const seen = visibleIndexRange(logs, columns.columns);
  const height = Math.min(HIGHEST, row - 4);
  const to = Math.min(seen.last, logs.longest);
  // Few entries are drawn wide: half a picture without anything says nothing.
  const pitch = Math.max(columns.pitch, Math.min(WIDEST, room / (to - seen.first + 1)));
  const box = { y: -height / 2, width: pitch - CELL_GAP, height, rx: 3 };
  return servers.slice(1, size + 1).map(({ id, commitIndex, status, snapshotIndex }, i) => (
    <g key={id} transform={`translate(${left} ${first + i * row})`}>
      {snapshotIndex >= seen.first && (
        <Snapshot
          last={snapshotIndex}
          box={{ ...box, x: 0, width: (Math.min(snapshotIndex, to) - seen.first + 1) * pitch - CELL_GAP }}
          shrunk={shrunk}
        />
      )}
      {range(Math.max(seen.first, snapshotIndex + 1), to + 1).map((index) => {
        const entry = entryAt(logs, id, index);
        const place = { ...box, x: (index - seen.first) * pitch };
        if (!entry) return <rect key={index} className={styles.missing} {...place} />;
        return <Entry key={index} entry={entry} box={place} shrunk={shrunk} />;
      })}
      {commitIndex >= seen.first && commitIndex <= to && (
        <rect
          className={styles.bar}
          data-danger={hasUnsafeCommitIndex(logs, id, commitIndex) || undefined}
          data-hollow={status === 'down' || undefined}
          x={(commitIndex - seen.first + 1) * pitch - CELL_GAP / 2 - 1.7}
          y={-height / 2 - 2}
          width={3.4}
          height={height + 4}
        />
      )}
    </g>
  ));
}

interface BoxProps {
  readonly box: { readonly x: number; readonly y: number; readonly width: number; readonly height: number };
  readonly shrunk: number;
}

/** What a log begins with in the place of entries: sheets that lie on each other, and which entries they are. */
function Snapshot({ last, box, shrunk }: BoxProps & { readonly last: number }) {
  const { x, width } = box;
  const text = formatUpTo(last);
  const plate = textWidth(text, 12.6 * shrunk, true) + 8;
  return (
    <g>
      <rect className={styles.cell} {...box} x={x + 3} y={box.y - 3} />
      <rect className={styles.cell} {...box} />
      <rect className={styles.hatching} {...box} />
      <rect className={styles.plate} x={x + (width - plate) / 2} y={-8 * shrunk} width={plate} height={16 * shrunk} />
      <text className={styles.term} x={x + width / 2} y={4.5 * shrunk} fontSize={12.6 * shrunk}>
        {text}
      </text>
    </g>
  );
}

/** Of a cell on a majority: the part below its text that is filled. */
const FOOT = 0.26;

function Entry({ entry, box, shrunk }: BoxProps & { readonly entry: NonNullable<ReturnType<typeof entryAt>> }) {
  const { x, y, width, height } = box;
  const state = entryState(entry);
  const isMembers = entry.kind === 'configuration';
  const foot = state === 'majority' ? FOOT * height : 0;
  return (
    <g data-term={termColorSlot(entry.term)} data-state={state}>
      {isMembers ? <path className={styles.cell} d={cutCornersPath(box)} /> : <rect className={styles.cell} {...box} />}
      {foot > 0 &&
        (isMembers ? (
          <path className={styles.foot} d={cutCornersFootPath(box, FOOT)} />
        ) : (
          <rect className={styles.foot} {...box} y={y + height - foot} height={foot} rx={1} />
        ))}
      <text className={styles.term} x={x + width / 2} y={4.5 * shrunk - foot / 2} fontSize={12.6 * shrunk}>
        {entry.term}
      </text>
      {state === 'removed' && (
        <g transform={`translate(${x + width - 3} ${y + 2}) scale(0.65)`}>
          <FaultShape kind="stop" unit={8.5} />
        </g>
      )}
    </g>
  );
}
