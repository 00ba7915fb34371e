import type { ReactNode } from 'react';
import { DIGIT_WIDTH } from '#ui/geometry/text-width.ts';
import type { RovingGrid } from '#ui/hooks/use-roving-grid.ts';
import { CELL_GAP, type LogColumnLayout } from '#ui/geometry/logs/cells.ts';
import { formatEntryRange } from '#narration/index.ts';
import { columnIndexes, columnOf, foldAt } from '#ui/geometry/logs/table.ts';
import styles from './LogTable.module.css';
import type { VisibleLogs } from './use-visible-logs.ts';
import { logsText } from './text.ts';

interface IndexRowProps extends Pick<RovingGrid, 'cellProps'> {
  readonly visible: VisibleLogs;
  /** The first index to draw. It is one less than `visible.first` while a column slides out of view. */
  readonly drawnFirst: number;
  /** The log index at x = 0. */
  readonly originIndex: number;
  readonly layout: LogColumnLayout;
  /** Whether to number the empty column after the last entry. */
  readonly numbersColumnAfterLastEntry: boolean;
}

/** The log indexes above the columns. If the numbers are wider than the columns, only every nth one is visible. */
export function IndexRow({
  visible,
  drawnFirst,
  originIndex,
  layout,
  numbersColumnAfterLastEntry,
  cellProps,
}: IndexRowProps) {
  const { cellWidth } = layout;
  const { first: firstIndex, last: lastIndex, earlierEntriesColumnCount, columnPitch } = visible;
  // Next to a fold, an index doesn't follow from its neighbors.
  const labelInterval = visible.folds
    ? 1
    : Math.ceil((String(lastIndex).length * DIGIT_WIDTH + CELL_GAP) / columnPitch);
  const xOfIndex = (index: number) => (columnOf(visible, index) - originIndex) * columnPitch;
  // `cellProps(row, column)` places a cell in the grid for keyboard navigation. Column 0 is the row header. Entries
  // that have scrolled out of view are merged into column 1.
  const firstColumn = earlierEntriesColumnCount > 0 ? 2 : 1;
  function labelOf(index: number): ReactNode {
    if (foldAt(visible, index)) return logsText.ellipsis;
    return index % labelInterval === 0 ? index : <span className="visually-hidden">{index}</span>;
  }
  return (
    <div role="row" className={styles.indexRow}>
      <span
        role="columnheader"
        className={styles.hiddenHead}
        style={{ left: xOfIndex(firstIndex - earlierEntriesColumnCount) }}
        {...cellProps(0, 0)}
      >
        <span className="visually-hidden">{logsText.index}</span>
      </span>
      {earlierEntriesColumnCount > 0 && (
        <span
          role="columnheader"
          className={styles.index}
          style={{
            left: xOfIndex(firstIndex - earlierEntriesColumnCount),
            width: earlierEntriesColumnCount * columnPitch - CELL_GAP,
          }}
          aria-label={formatEntryRange(firstIndex - 1)}
          {...cellProps(0, 1)}
        >
          {logsText.ellipsis}
        </span>
      )}
      {columnIndexes({ ...visible, first: drawnFirst }).map((index) => (
        <span
          key={index}
          role="columnheader"
          className={styles.index}
          data-last={index === lastIndex || undefined}
          style={{ left: xOfIndex(index), width: cellWidth }}
          {...(index < firstIndex
            ? { 'aria-hidden': true }
            : cellProps(0, columnOf(visible, index) - firstIndex + firstColumn))}
        >
          {labelOf(index)}
        </span>
      ))}
      {numbersColumnAfterLastEntry && (
        <span className={styles.index} style={{ left: xOfIndex(lastIndex + 1), width: cellWidth }} aria-hidden="true">
          {lastIndex + 1}
        </span>
      )}
    </div>
  );
}
