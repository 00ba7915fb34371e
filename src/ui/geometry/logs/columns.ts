/**
 * The column layout of the log table. Columns are wide if there is room, and narrow if that brings an old conflict or a
 * snapshot into view.
 */
import type { Index } from '../../../raft/core/types.ts';
import {
  CELL_GAP,
  cellWidth,
  columnLayout,
  type LogColumnLayout,
  MAX_CELL_WIDTH,
  fullEntryText,
  widthInLetters,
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
 * Chooses the columns for `room` pixels. `beside` is the space to keep free after the last entry, as long as the cells
 * don't need it. `hasSnapshot` is whether any log starts with a snapshot.
 */
export function logColumns(
  room: number,
  window: LogWindowData,
  termsOnly: boolean,
  { beside = 0, hasSnapshot = false } = {},
): LogColumns {
  // `longest` is the last index of the longest log.
  const { entries, longest } = window;
  const standardLayout = columnLayout(room, entries, termsOnly);
  if (termsOnly) return { ...standardLayout, termsOnly, fitsFullCommands: false };
  const narrowColumnCount = countFitting(
    room,
    Math.max(MIN_TERM_CELL_WIDTH, ...entries.map(({ term }) => cellWidth(term, 0))),
  );
  // Switch to narrow columns if only they reach back to the snapshot or to the first conflict.
  const importantIndex = hasSnapshot ? 1 : firstDifference(window);
  if (importantIndex < longest - standardLayout.columns + 1 && importantIndex >= longest - narrowColumnCount + 1)
    return { ...stretchColumns(room, Math.min(narrowColumnCount, longest)), termsOnly: true, fitsFullCommands: false };
  // Lay out at least as many columns as fit at the maximum cell width, so that the first few entries don't resize the
  // cells.
  const usableWidth = Math.max(room - beside, Math.min(room, longest * standardLayout.pitch));
  const columns = Math.min(standardLayout.columns, Math.max(longest, countFitting(usableWidth, MAX_CELL_WIDTH)));
  const wideLayout = stretchColumns(usableWidth, columns);
  const fitsFullCommands = entries.every(
    (entry) => cellWidth(entry.term, widthInLetters(fullEntryText(entry))) <= wideLayout.cell,
  );
  return { ...wideLayout, termsOnly: false, fitsFullCommands };
}

const countFitting = (room: number, cell: number): number =>
  Math.max(1, Math.floor((room + CELL_GAP) / (cell + CELL_GAP)));

function stretchColumns(room: number, columns: number): LogColumnLayout {
  const pitch = Math.min(MAX_CELL_WIDTH + CELL_GAP, Math.floor((room + CELL_GAP) / columns));
  return { columns, pitch, cell: pitch - CELL_GAP };
}

/**
 * Returns the lowest index in the window at which two logs have entries with different terms, or Infinity if there is
 * none.
 */
export function firstDifference({ first, last, entries, rows }: LogWindowData): Index {
  for (let index = first; index <= last; index++) {
    const terms = new Set(
      rows.map((row) => entries[row?.[index - first] ?? -1]?.term).filter((term) => term !== undefined),
    );
    if (terms.size > 1) return index;
  }
  return Infinity;
}
