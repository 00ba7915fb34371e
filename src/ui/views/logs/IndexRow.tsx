import type { RovingGrid } from '../../hooks/use-roving-grid.ts';
import { CELL_GAP } from '../../geometry/logs/cells.ts';
import { formatUpTo } from '../../../narration/index.ts';
import { columnIndexes } from '../../geometry/logs/table.ts';
import styles from './Logs.module.css';
import type { VisibleLogs } from './use-visible-logs.ts';
import { logsText } from './text.ts';

interface IndexRowProps extends Pick<RovingGrid, 'cellProps'> {
  readonly visible: VisibleLogs;
  readonly drawnFirst: number;
  readonly base: number;
  readonly cell: number;
  readonly height: number;
}

/** The width of one digit, in pixels. */
const DIGIT_WIDTH = 9;

/** The log indexes above the columns. If the numbers are wider than the columns, only every nth one is visible. */
export function IndexRow({ visible, drawnFirst, base, cell, height, cellProps }: IndexRowProps) {
  const { first, last, folded, pitch } = visible;
  const labelInterval = Math.ceil((String(last).length * DIGIT_WIDTH + CELL_GAP) / pitch);
  const left = (index: number) => (index - base) * pitch;
  const firstColumn = folded > 0 ? 2 : 1;
  return (
    <div role="row" className={styles.row} style={{ height }}>
      <span
        role="columnheader"
        className={styles.hiddenHead}
        style={{ left: left(first - folded) }}
        {...cellProps(0, 0)}
      >
        <span className="visually-hidden">{logsText.index}</span>
      </span>
      {folded > 0 && (
        <span
          role="columnheader"
          className={styles.index}
          style={{ left: left(first - folded), width: folded * pitch - CELL_GAP, height }}
          aria-label={formatUpTo(first - 1)}
          {...cellProps(0, 1)}
        >
          {logsText.folded}
        </span>
      )}
      {columnIndexes({ first: drawnFirst, last }).map((index) => (
        <span
          key={index}
          role="columnheader"
          className={styles.index}
          data-last={index === last || undefined}
          style={{ left: left(index), width: cell, height }}
          {...(index < first ? { 'aria-hidden': true } : cellProps(0, index - first + firstColumn))}
        >
          {index % labelInterval === 0 ? index : <span className="visually-hidden">{index}</span>}
        </span>
      ))}
    </div>
  );
}
