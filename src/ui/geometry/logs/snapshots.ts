/**
 * Logs that begin behind a snapshot: the block that stands for its entries is as wide as what it covers, and keeps its
 * place at the left when these have scrolled out of sight.
 */
import type { Index } from '../../../raft/core/types.ts';
import { CELL_GAP, type LogColumnLayout, type LogWindowData } from './cells.ts';
import { type LogColumnRange, visibleIndexRange } from './table.ts';

export interface VisibleColumns extends LogColumnRange {
  /** So many columns before `first` are one place, which stands for all entries before it; mostly none. */
  readonly folded: number;
  /** Pixels from one cell to the next. */
  readonly pitch: number;
}

/** `snapshots`: up to where that of each log reaches, 0 for none; `readable`: pixels in which its range can be read. */
export function foldedColumns(
  window: LogWindowData,
  { columns, pitch }: LogColumnLayout,
  snapshots: readonly Index[],
  readable: number,
): VisibleColumns {
  const seen = visibleIndexRange(window, columns);
  const widthOf = (upTo: Index) => (Math.min(upTo, seen.last) - seen.first + 1) * pitch - CELL_GAP;
  if (seen.first === 1 || snapshots.every((upTo) => upTo === 0 || widthOf(upTo) >= readable))
    return { ...seen, folded: 0, pitch };
  // Whole columns: the entries that are still seen stay where they were.
  const folded = Math.min(Math.ceil((readable + CELL_GAP) / pitch), columns - 1);
  return { ...seen, first: seen.first + folded, folded, pitch };
}

/** Where the entries up to `upTo` stand, in pixels from the cell of index `base` on; null when they are out of sight. */
export function placeLogPrefix(
  { first, last, folded, pitch }: VisibleColumns,
  upTo: Index,
  base: Index,
): { readonly left: number; readonly width: number } | null {
  const from = first - folded;
  const to = folded > 0 ? Math.max(first - 1, Math.min(upTo, last)) : Math.min(upTo, last);
  return to < from ? null : { left: (from - base) * pitch, width: (to - from + 1) * pitch - CELL_GAP };
}
