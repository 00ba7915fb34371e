/**
 * The column layout of the log table. Columns are wide if there is room, and narrow if that brings an old conflict or a
 * snapshot into view.
 */
import type { Index } from '../../../raft/core/types.ts';
import {
  CELL_GAP,
  requiredCellWidth,
  columnLayout,
  type LogColumnLayout,
  MAX_CELL_WIDTH,
  fullEntryText,
  widthInCharacters,
  type LogWindowData,
} from './cells.ts';

export interface LogColumns extends LogColumnLayout {
  /** Whether cells show only the term, without the command. */
  readonly termsOnly: boolean;
  /** Whether there is room for unabbreviated commands. */
  readonly fitsFullCommands: boolean;
}

/** The narrowest cell in which a term is legible, in pixels. */
const MIN_TERM_CELL_WIDTH = 32;

/**
 * Chooses the columns for the available width. `reservedWidth` is the space to keep free after the last entry, as long as the cells
 * don't need it. `hasSnapshot` is whether any log starts with a snapshot.
 */
export function logColumns(
  availableWidth: number,
  window: LogWindowData,
  termsOnly: boolean,
  { reservedWidth = 0, hasSnapshot = false } = {},
): LogColumns {
  const { entries, longestLogLength } = window;
  const standardLayout = columnLayout(availableWidth, entries, termsOnly);
  if (termsOnly) return { ...standardLayout, termsOnly, fitsFullCommands: false };
  const narrowColumnCount = countFittingColumns(
    availableWidth,
    Math.max(MIN_TERM_CELL_WIDTH, ...entries.map(({ term }) => requiredCellWidth(term, 0))),
  );
  // Switch to narrow columns if only they reach back to the snapshot or to the first conflict.
  const importantIndex = hasSnapshot ? 1 : firstConflictIndex(window);
  if (
    importantIndex < longestLogLength - standardLayout.columnCount + 1 &&
    importantIndex >= longestLogLength - narrowColumnCount + 1
  )
    return {
      ...stretchColumns(availableWidth, Math.min(narrowColumnCount, longestLogLength)),
      termsOnly: true,
      fitsFullCommands: false,
    };
  // Lay out at least as many columns as fit at the maximum cell width, so that the first few entries don't resize the
  // cells.
  const usableWidth = Math.max(
    availableWidth - reservedWidth,
    Math.min(availableWidth, longestLogLength * standardLayout.columnPitch),
  );
  const columns = Math.min(
    standardLayout.columnCount,
    Math.max(longestLogLength, countFittingColumns(usableWidth, MAX_CELL_WIDTH)),
  );
  const wideLayout = stretchColumns(usableWidth, columns);
  const fitsFullCommands = entries.every(
    (entry) => requiredCellWidth(entry.term, widthInCharacters(fullEntryText(entry))) <= wideLayout.cellWidth,
  );
  return { ...wideLayout, termsOnly: false, fitsFullCommands };
}

const countFittingColumns = (availableWidth: number, cell: number): number =>
  Math.max(1, Math.floor((availableWidth + CELL_GAP) / (cell + CELL_GAP)));

function stretchColumns(availableWidth: number, columnCount: number): LogColumnLayout {
  const columnPitch = Math.min(MAX_CELL_WIDTH + CELL_GAP, Math.floor((availableWidth + CELL_GAP) / columnCount));
  return { columnCount, columnPitch, cellWidth: columnPitch - CELL_GAP };
}

/**
 * Returns the lowest index in the window at which two logs have entries with different terms, or Infinity if there is
 * none.
 */
export function firstConflictIndex({ first, last, entries, rows }: LogWindowData): Index {
  for (let index = first; index <= last; index++) {
    // Each row is one server's log, as positions in `entries`.
    const terms = new Set(
      rows.map((row) => entries[row?.[index - first] ?? -1]?.term).filter((term) => term !== undefined),
    );
    if (terms.size > 1) return index;
  }
  return Infinity;
}
