/** A grid with a single tab stop, in which the arrow keys move the focus (the ARIA grid pattern). */
import { type FocusEvent, type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';

export interface RovingCell {
  readonly row: number;
  readonly column: number;
}
export type RovingGrid = ReturnType<typeof useSparseRovingGrid>;

/** Returns true if it consumed the key, a cell to move the focus there, or false for the default behavior. */
type OnKey = (event: KeyboardEvent, activeCell: RovingCell) => boolean | RovingCell;

/** A grid whose rows and columns are numbered from 0. `columns(row)` returns the number of cells in a row. */
export const useRovingGrid = (rows: number, columns: (row: number) => number, onKey: OnKey = () => false): RovingGrid =>
  useSparseRovingGrid((requestedCell) => {
    const row = clampIndex(requestedCell.row, rows);
    return { row, column: clampIndex(requestedCell.column, columns(row)) };
  }, onKey);

/** A position before every cell, so that the grid starts at its first cell. */
const BEFORE_FIRST_CELL: RovingCell = { row: -1, column: -1 };

/** A grid with arbitrary row and column numbers. `nearestCell` maps any position to the closest existing cell. */
export function useSparseRovingGrid(nearestCell: (requestedCell: RovingCell) => RovingCell, onKey: OnKey) {
  const ref = useRef<HTMLDivElement>(null);
  const [requestedCell, setRequestedCell] = useState(BEFORE_FIRST_CELL);
  const [hasFocus, setHasFocus] = useState(false);
  const activeCell = nearestCell(requestedCell);

  // Cells appear and disappear during playback, so restore the focus after every render.
  useLayoutEffect(() => {
    if (hasFocus)
      ref.current?.querySelector<HTMLElement>(`[data-cell="${cellIdOf(activeCell)}"]`)?.focus({ preventScroll: true });
  });

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const result = onKey(event, activeCell);
    const nextCell = typeof result === 'object' ? result : result ? activeCell : cellAfterKey(event.key, activeCell);
    if (!nextCell) return;
    event.preventDefault();
    // Keep the key from also triggering the page's arrow key shortcuts.
    event.stopPropagation();
    if (nextCell !== activeCell) setRequestedCell(nearestCell(nextCell));
  };
  const onFocus = (event: FocusEvent) => {
    setHasFocus(true);
    const cell = rovingCellOf(event.target);
    if (cell) setRequestedCell(cell);
  };
  const onBlur = (event: FocusEvent) => {
    if (!event.currentTarget.contains(event.relatedTarget)) setHasFocus(false);
  };
  return {
    /** The cell that has, or last had, the focus. */
    activeCell,
    hasFocus,
    gridProps: { ref, onKeyDown, onFocus, onBlur },
    cellProps: (row: number, column: number) => ({
      'data-cell': cellIdOf({ row, column }),
      tabIndex: row === activeCell.row && column === activeCell.column ? 0 : -1,
    }),
  };
}

const cellIdOf = ({ row, column }: RovingCell) => `${row}:${column}`;

/** Returns the cell that contains an element, or null if there is none. */
export function rovingCellOf(target: EventTarget): RovingCell | null {
  const name = target instanceof Element ? target.closest<HTMLElement>('[data-cell]')?.dataset['cell'] : undefined;
  const [row, column] = name?.split(':').map(Number) ?? [];
  return row === undefined || column === undefined ? null : { row, column };
}

function cellAfterKey(key: string, { row, column }: RovingCell): RovingCell | null {
  switch (key) {
    case 'ArrowUp':
      return { row: row - 1, column };
    case 'ArrowDown':
      return { row: row + 1, column };
    case 'ArrowLeft':
      return { row, column: column - 1 };
    case 'ArrowRight':
      return { row, column: column + 1 };
    case 'Home':
      return { row, column: 0 };
    case 'End':
      return { row, column: Infinity };
    default:
      return null;
  }
}

const clampIndex = (value: number, count: number) => Math.max(0, Math.min(count - 1, value));
