/**
 * The visible columns of logs that start with a snapshot. The snapshot's block spans the entries that it covers, and
 * stays at the left edge once those have scrolled out of view.
 */
import type { Index } from '../../../raft/core/types.ts';
import { CELL_GAP, type LogColumnLayout, type LogWindowData } from './cells.ts';
import { type LogColumnRange, visibleIndexRange } from './table.ts';

export interface VisibleColumns extends LogColumnRange {
  /**
   * The number of columns before `first` that are merged into one block for all earlier entries. This is usually 0.
   */
  readonly folded: number;
  /** The distance from one cell to the next, in pixels. */
  readonly pitch: number;
}

/**
 * Reserves enough columns for the snapshots' labels. `snapshots` has each server's lastIncludedIndex, or 0 for no
 * snapshot, and `labelWidth` is in pixels.
 */
export function foldedColumns(
  window: LogWindowData,
  { columns, pitch }: LogColumnLayout,
  snapshots: readonly Index[],
  labelWidth: number,
): VisibleColumns {
  const visible = visibleIndexRange(window, columns);
  const widthOf = (upTo: Index) => (Math.min(upTo, visible.last) - visible.first + 1) * pitch - CELL_GAP;
  if (visible.first === 1 || snapshots.every((upTo) => upTo === 0 || widthOf(upTo) >= labelWidth))
    return { ...visible, folded: 0, pitch };
  // Reserve whole columns, so that the remaining entries don't move.
  const folded = Math.min(Math.ceil((labelWidth + CELL_GAP) / pitch), columns - 1);
  return { ...visible, first: visible.first + folded, folded, pitch };
}

/**
 * Returns the position of the entries up to index `upTo`, in pixels from the cell of index `base`. Returns null if they
 * are out of view.
 */
export function placeLogPrefix(
  { first, last, folded, pitch }: VisibleColumns,
  upTo: Index,
  base: Index,
): { readonly left: number; readonly width: number } | null {
  const from = first - folded;
  const to = folded > 0 ? Math.max(first - 1, Math.min(upTo, last)) : Math.min(upTo, last);
  return to < from ? null : { left: (from - base) * pitch, width: (to - from + 1) * pitch - CELL_GAP };
}
