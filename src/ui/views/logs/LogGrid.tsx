import { type CSSProperties, memo, type MouseEvent, useRef } from 'react';
import type { LogColumns } from '../../geometry/logs/columns.ts';
import { CELL_GAP, entryAt } from '../../geometry/logs/cells.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { type RovingCell, rovingCellOf, useRovingGrid } from '../../hooks/use-roving-grid.ts';
import { IndexRow } from './IndexRow.tsx';
import { LogRow } from './LogRow.tsx';
import { scrollLogsTo, useLogScroll } from './use-log-scroll.ts';
import type { VisibleLogs } from './use-visible-logs.ts';
import { logsText } from './text.ts';
import styles from './Logs.module.css';

export interface LogGridProps {
  readonly visible: VisibleLogs;
  readonly ids: readonly number[];
  readonly layout: LogColumns;
  readonly row: number;
  /** Height of a cell, where it is not that of a desk. */
  readonly cell?: number;
  readonly header: number;
  readonly left: number;
  readonly room: number;
  /** Whose nextIndex and matchIndex are shown; 0 = nobody's. */
  readonly leader?: number;
}

/** Whether what is in memory and what is on disk are worth telling apart: writes wait for the reader. */
export const selectShowsDiskStatus = (state: State): boolean => state.manual && state.network.dials.diskLatency > 0;
/** Pixels for "in memory, not on disk" behind the entries. */
export const DISK_STATUS_WIDTH = 160;

/** x = 0 of the strip moves on every so many entries, so that coordinates stay small in a log of a million. */
const REBASE = 1000;
/** The bar before the first cell stands in this margin. */
const MARGIN = CELL_GAP;

/** The cells: a grid with one tab stop, on a strip that slides left when the logs grow beyond the room. */
export const LogGrid = memo(function LogGrid(props: LogGridProps) {
  const { visible, ids, layout, row, header, left, room, leader = 0 } = props;
  const { window, first, last, folded, snapshots } = visible;
  const { columns, pitch, cell } = layout;
  /** Cells of a row: the place of what is folded is one. */
  const ahead = folded > 0 ? 1 : 0;
  const cells = Math.max(0, last - first + 1) + ahead;
  const view = useRef<HTMLDivElement>(null);
  const scrolling = useLogScroll(view, pitch, columns);
  const fast = useStore((state) => state.playing && state.speed > 1);
  // The block of a snapshot keeps its place at the left, so the entries behind it step.
  const slides = !fast && snapshots.every((upTo) => upTo === 0);
  const disk = useStore(selectShowsDiskStatus) && room - (last - first + 1 + folded) * pitch > DISK_STATUS_WIDTH;

  const choose = (at: RovingCell) => {
    const server = ids[at.row - 1];
    if (server === undefined) return;
    const index = first + at.column - 1 - ahead;
    const chosen = index < first ? undefined : entryAt(window, server, index);
    actions.select(chosen ? { kind: 'entry', server, index, term: chosen.term } : { kind: 'server', server });
  };
  const { at, gridProps, cellProps } = useRovingGrid(
    ids.length + 1,
    () => cells + 1,
    ({ key }, here) => {
      if (key === 'Enter' || key === ' ') {
        choose(here);
        return true;
      }
      const end = endAfter(key, here, cells, visible, columns);
      if (end === null) return false;
      scrollLogsTo(end, columns);
      return key === 'Home' ? { ...here, column: 1 } : key === 'End' ? { ...here, column: cells } : true;
    },
  );

  const base = Math.floor(first / REBASE) * REBASE + 1;
  // The column that slides out stays drawn while it slides, unless it slides under the others.
  const drawnFirst = folded > 0 ? first : Math.max(window.first, first - 1);
  const slide = { transform: `translateX(${MARGIN - (first - folded - base) * pitch}px)` };
  const shared = { visible, drawnFirst, base, layout, leader, disk, height: row, cell: props.cell ?? cellHeight(row) };
  const size = { '--cell-height': `${shared.cell}px` };
  return (
    <div
      ref={view}
      className={styles.view}
      style={{ left: left - MARGIN, width: room + 2 * MARGIN } satisfies CSSProperties}
      {...scrolling}
    >
      <div
        {...gridProps}
        key={base}
        role="grid"
        aria-label={logsText.grid}
        className={styles.strip}
        data-slide={slides || undefined}
        style={{ ...slide, ...size } as CSSProperties}
        onClick={(event: MouseEvent) => {
          const clicked = rovingCellOf(event.target);
          if (clicked) choose(clicked);
        }}
      >
        <IndexRow {...{ visible, drawnFirst, base, cell, height: header, cellProps }} />
        {ids.map((id, i) => (
          <LogRow key={id} id={id} place={i + 1} tabColumn={at.row === i + 1 ? at.column : -1} {...shared} />
        ))}
      </div>
    </div>
  );
});

/** The last column that is wanted after a key, null when the key does not scroll. */
function endAfter(
  key: string,
  at: RovingCell,
  cells: number,
  { last, folded }: VisibleLogs,
  columns: number,
): number | null {
  const ends: Readonly<Record<string, number | null>> = {
    ArrowLeft: at.column === 1 && last > columns ? last - 1 : null,
    ArrowRight: at.column === cells ? last + 1 : null,
    PageUp: last - columns + folded,
    PageDown: last + columns - folded,
    Home: 0,
    End: Infinity,
  };
  return ends[key] ?? null;
}

/** Room for the underline below and a hair above. */
const cellHeight = (row: number): number => Math.min(30, Math.round(row * (row < 30 ? 0.62 : 0.667)));
