import { type LogRowLayout, spaceBelowCells } from '../../geometry/logs/rows.ts';
import { textWidth } from '../../geometry/text-width.ts';
import styles from './LogTable.module.css';
import type { RowNote } from './row-notes.ts';

interface RowNotesProps {
  /** By server id. */
  readonly notes: ReadonlyMap<number, RowNote>;
  readonly rows: LogRowLayout;
  /** The position of the first row's first cell, and the width that the cells may use, in pixels. */
  readonly top: number;
  readonly left: number;
  readonly availableWidth: number;
  /** The width that the cells do use, including the gap after the last one. */
  readonly entriesWidth: number;
  /** Whether matchIndex and nextIndex take the space below the cells. */
  readonly hasIndexPointersBelow: boolean;
}

/** In pixels. */
const FONT_SIZE = 13;
const LINE_HEIGHT = 16;
const GAP = 4;
/** A note may extend this far into the margin at the right. The estimate of its width errs on the wide side. */
const OVERHANG = 16;

/**
 * Draws a short note about a server's log after its last entry, or below its row if the entries leave no room. Below the
 * row, the note names its server, because it is between two rows. A note that fits in neither place is left out.
 * Screen readers get the same facts from the grid's row headers and cells.
 */
export function RowNotes({
  notes,
  rows,
  top,
  left,
  availableWidth,
  entriesWidth,
  hasIndexPointersBelow,
}: RowNotesProps) {
  const { rowHeight, cellTop, cellHeight } = rows;
  const fitsBeside = (text: string) => entriesWidth + GAP + textWidth(text, FONT_SIZE) <= availableWidth + OVERHANG;
  const fitsBelow = !hasIndexPointersBelow && spaceBelowCells(rows) > LINE_HEIGHT + GAP;
  return [...notes].map(([id, { lines: twoLines, tone }]) => {
    const oneLine = twoLines.join(' ');
    const lines = rowHeight >= 2 * LINE_HEIGHT ? twoLines : [oneLine];
    const isBeside = lines.every(fitsBeside);
    if (!isBeside && !fitsBelow) return null;
    const rowTop = top + (id - 1) * rowHeight + cellTop;
    const style = isBeside
      ? { left: left + entriesWidth + GAP, top: rowTop, height: cellHeight }
      : { left, top: rowTop + cellHeight + GAP + 2, height: LINE_HEIGHT };
    return (
      <span key={id} className={styles.note} style={style} data-tone={tone} aria-hidden="true">
        {isBeside ? lines.join('\n') : `S${id}: ${oneLine}`}
      </span>
    );
  });
}
