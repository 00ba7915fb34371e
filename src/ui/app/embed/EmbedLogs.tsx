import { range } from 'd3';
import { useMemo, useRef } from 'react';
import { logColumns, type LogColumns } from '../../geometry/logs/columns.ts';
import { CELL_GAP } from '../../geometry/logs/cells.ts';
import { useStore, type LogWindow } from '../../store/index.ts';
import { selectHasSnapshot, useVisibleLogs } from '../../views/logs/use-visible-logs.ts';
import { useSize } from '../../hooks/use-size.ts';
import { LogTable } from '../../views/logs/LogTable.tsx';
import { ServerHead } from '../../views/logs/ServerHead.tsx';
import styles from './EmbedLayout.module.css';
import { embedText } from './text.ts';

/** The size to use until the element has been measured. */
const FALLBACK_SIZE = { width: 220, height: 292 };

/** The maximum and minimum height of a row, in pixels. */
const ROW_HEIGHT_LIMITS = { max: 46, min: 26 };
/** Pixels for the index row above the cells, and for the server icon and id to their left. */
const HEADER_HEIGHT = 22;
const ROW_HEAD_WIDTH = 64;
/** Horizontal padding around the term in a cell, in pixels. */
const CELL_PADDING = 10;
const DIGIT_WIDTH = 8;
const SIDE_MARGINS = 18;
/** The minimum width, in pixels, for a snapshot's index range when the logs are next to the cluster. */
const SNAPSHOT_WIDTH = 44;

const renderHead = (id: number) => <ServerHead id={id} glyphSize={26} className={styles.head} />;

/** The logs of all servers. Next to the cluster, entries show only their terms and not their commands. */
export function EmbedLogs({ termsOnly }: { readonly termsOnly: boolean }) {
  const element = useRef<HTMLElement>(null);
  const { width, height } = useSize(element, FALLBACK_SIZE);
  const serverCount = useStore((state) => state.serverCount);
  const logWindow = useStore((state) => state.logs);
  const serverIds = useMemo(() => range(1, serverCount + 1), [serverCount]);
  const availableWidth = Math.max(20, width - ROW_HEAD_WIDTH - SIDE_MARGINS);
  const hasSnapshot = useStore(selectHasSnapshot);
  // The third argument of `logColumns` would force the cells to show only terms.
  const layout = useMemo(
    () =>
      termsOnly
        ? termColumns(availableWidth, logWindow.entries)
        : logColumns(availableWidth, logWindow, false, { hasSnapshot }),
    [availableWidth, logWindow, termsOnly, hasSnapshot],
  );
  // `undefined` keeps the default font size.
  const visibleLogs = useVisibleLogs(logWindow, layout, undefined, termsOnly ? SNAPSHOT_WIDTH : undefined);
  const rowHeight = Math.max(
    ROW_HEIGHT_LIMITS.min,
    Math.min(ROW_HEIGHT_LIMITS.max, Math.floor((height - HEADER_HEIGHT) / serverCount)),
  );
  return (
    <section ref={element} className={styles.logs} aria-label={embedText.logs}>
      <LogTable
        {...{ visible: visibleLogs, serverIds, layout, rowHeight, availableWidth, renderRowLabel: renderHead }}
        className={styles.rows}
        style={{ height: HEADER_HEIGHT + serverCount * rowHeight }}
        headerHeight={HEADER_HEIGHT}
        left={ROW_HEAD_WIDTH}
      />
    </section>
  );
}

/** Returns columns that are just wide enough for the digits of the highest term. */
function termColumns(availableWidth: number, entries: LogWindow['entries']): LogColumns {
  const digits = String(Math.max(0, ...entries.map(({ term }) => term))).length;
  const cellWidth = digits * DIGIT_WIDTH + CELL_PADDING;
  const columnSpacing = cellWidth + CELL_GAP;
  return {
    columnCount: Math.max(1, Math.floor((availableWidth + CELL_GAP) / columnSpacing)),
    columnPitch: columnSpacing,
    cellWidth,
    termsOnly: true,
    fitsFullCommands: false,
  };
}
