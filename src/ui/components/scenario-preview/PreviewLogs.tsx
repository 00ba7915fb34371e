/**
 * In the styles, `bar` marks a server's commitIndex, `plate` is the background of a label, and `foot` is the strip at
 * the bottom of an entry that is stored on a majority.
 */
import { FaultShape } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import { cutCornersPath, cutCornersBottomStripPath } from '../../geometry/logs/cut-corners.ts';
import {
  CELL_GAP,
  columnLayout,
  hasUnsafeCommitIndex,
  type EntryState,
  type LogEntryData,
} from '../../geometry/logs/cells.ts';
import { previewLayout } from '../../geometry/timeline/preview.ts';
import { textWidth } from '../../geometry/text-width.ts';
import { formatEntryRange } from '../../../narration/core/numbers.ts';
import type { ScenarioPreview } from '../../store/index.ts';
import { countCoveredColumns, logOfServer, logRowCells, visibleIndexRange } from '../../geometry/logs/table.ts';
import styles from './Preview.module.css';

/** The maximum size of a cell, in pixels. */
const MAX_CELL_HEIGHT = 25;
const MAX_CELL_WIDTH = 120;

/** The logs at the end of a scenario, with terms only. They are SVG, because a preview scales with its card. */
export function PreviewLogs({ preview }: { readonly preview: ScenarioPreview }) {
  const { logs, servers, serverCount } = preview;
  const { left, contentWidth, rowSpacing, firstRowY, fontScale } = previewLayout(serverCount);
  // The cells show terms only.
  const columns = columnLayout(contentWidth, logs.entries, true);
  const visibleRange = visibleIndexRange(logs, columns.columnCount);
  const height = Math.min(MAX_CELL_HEIGHT, rowSpacing - 4);
  const lastDrawnIndex = Math.min(visibleRange.last, logs.longestLogLength);
  const drawnRange = { first: visibleRange.first, last: lastDrawnIndex };
  // Short logs get wider cells, so that half of the preview isn't left empty.
  const columnSpacing = Math.max(
    columns.columnPitch,
    Math.min(MAX_CELL_WIDTH, contentWidth / (lastDrawnIndex - visibleRange.first + 1)),
  );
  const box = { y: -height / 2, width: columnSpacing - CELL_GAP, height, rx: 3 };
  return servers.slice(1, serverCount + 1).map(({ id, commitIndex, status, snapshotIndex }, i) => (
    <g key={id} transform={`translate(${left} ${firstRowY + i * rowSpacing})`}>
      {snapshotIndex >= visibleRange.first && (
        <Snapshot
          lastIncludedIndex={snapshotIndex}
          box={{ ...box, x: 0, width: countCoveredColumns(drawnRange, snapshotIndex) * columnSpacing - CELL_GAP }}
          fontScale={fontScale}
        />
      )}
      {logRowCells(logOfServer(logs, id, snapshotIndex), drawnRange).map(({ index, state, entry }) => {
        // The snapshot is drawn in place of the entries that it covers.
        if (state === 'covered') return null;
        const cellBox = { ...box, x: (index - visibleRange.first) * columnSpacing };
        if (!entry) return <rect key={index} className={styles.missing} {...cellBox} />;
        return <Entry key={index} entry={entry} state={state} box={cellBox} fontScale={fontScale} />;
      })}
      {commitIndex >= visibleRange.first && commitIndex <= lastDrawnIndex && (
        <rect
          className={styles.bar}
          data-danger={hasUnsafeCommitIndex(logs, id, commitIndex) || undefined}
          data-hollow={status === 'down' || undefined}
          x={(commitIndex - visibleRange.first + 1) * columnSpacing - CELL_GAP / 2 - 1.7}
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
  readonly fontScale: number;
}

/** Draws the snapshot at the start of a log as stacked sheets, labeled with the entries that it covers. */
function Snapshot({ lastIncludedIndex, box, fontScale }: BoxProps & { readonly lastIncludedIndex: number }) {
  const { x, width } = box;
  const text = formatEntryRange(lastIncludedIndex);
  const labelWidth = textWidth(text, 12.6 * fontScale, true) + 8;
  return (
    <g>
      <rect className={styles.cell} {...box} x={x + 3} y={box.y - 3} />
      <rect className={styles.cell} {...box} />
      <rect className={styles.hatching} {...box} />
      <rect
        className={styles.plate}
        x={x + (width - labelWidth) / 2}
        y={-8 * fontScale}
        width={labelWidth}
        height={16 * fontScale}
      />
      <text className={styles.term} x={x + width / 2} y={4.5 * fontScale} fontSize={12.6 * fontScale}>
        {text}
      </text>
    </g>
  );
}

/** The filled strip at the bottom of an entry that is stored on a majority, as a fraction of the cell's height. */
const BOTTOM_STRIP_FRACTION = 0.26;

function Entry({
  entry,
  state,
  box,
  fontScale,
}: BoxProps & { readonly entry: LogEntryData; readonly state: EntryState }) {
  const { x, y, width, height } = box;
  const isConfiguration = entry.kind === 'configuration';
  const bottomStripHeight = state === 'majority' ? BOTTOM_STRIP_FRACTION * height : 0;
  return (
    <g data-term={termColorSlot(entry.term)} data-state={state}>
      {isConfiguration ? (
        <path className={styles.cell} d={cutCornersPath(box)} />
      ) : (
        <rect className={styles.cell} {...box} />
      )}
      {bottomStripHeight > 0 &&
        (isConfiguration ? (
          <path className={styles.foot} d={cutCornersBottomStripPath(box, BOTTOM_STRIP_FRACTION)} />
        ) : (
          <rect className={styles.foot} {...box} y={y + height - bottomStripHeight} height={bottomStripHeight} rx={1} />
        ))}
      <text
        className={styles.term}
        x={x + width / 2}
        y={4.5 * fontScale - bottomStripHeight / 2}
        fontSize={12.6 * fontScale}
      >
        {entry.term}
      </text>
      {state === 'removed' && (
        <g transform={`translate(${x + width - 3} ${y + 2}) scale(0.65)`}>
          <FaultShape kind="circledCross" unit={8.5} />
        </g>
      )}
    </g>
  );
}
