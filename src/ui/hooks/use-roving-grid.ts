/** A grid with one tab stop: arrows move between its rows and cells (ARIA grid pattern). */
import { type FocusEvent, type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';

export interface RovingCell {
  readonly row: number;
  readonly column: number;
}
export type RovingGrid = ReturnType<typeof useSparseRovingGrid>;

/** Answers a key: with true when it took the key, or with the cell that shall have the focus next. */
type OnKey = (event: KeyboardEvent, at: RovingCell) => boolean | RovingCell;

/** A grid whose cells are counted: `columns(row)` is the number of cells of a row. */
export const useRovingGrid = (rows: number, columns: (row: number) => number, onKey: OnKey = () => false): RovingGrid =>
  useSparseRovingGrid((wanted) => {
    const row = clamp(wanted.row, rows);
    return { row, column: clamp(wanted.column, columns(row)) };
  }, onKey);

/** Before every row, whatever their names. */
const START: RovingCell = { row: -1, column: -1 };

/** A grid whose rows and columns are named by any numbers; `nearest` is the cell that stands for one that is not there. */
export function useSparseRovingGrid(nearest: (wanted: RovingCell) => RovingCell, onKey: OnKey) {
  const ref = useRef<HTMLDivElement>(null);
  const [wanted, setWanted] = useState(START);
  const [focused, setFocused] = useState(false);
  const at = nearest(wanted);

  // Cells come and go while time goes on: focus stays in the grid.
  useLayoutEffect(() => {
    if (focused) ref.current?.querySelector<HTMLElement>(`[data-cell="${nameOf(at)}"]`)?.focus({ preventScroll: true });
  });

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const taken = onKey(event, at);
    const next = typeof taken === 'object' ? taken : taken ? at : arrow(event.key, at);
    if (!next) return;
    event.preventDefault();
    // The page has its own use for the arrows.
    event.stopPropagation();
    if (next !== at) setWanted(nearest(next));
  };
  const onFocus = (event: FocusEvent) => {
    setFocused(true);
    const cell = rovingCellOf(event.target);
    if (cell) setWanted(cell);
  };
  const onBlur = (event: FocusEvent) => {
    if (!event.currentTarget.contains(event.relatedTarget)) setFocused(false);
  };
  return {
    /** The cell that has, or last had, the focus. */
    at,
    focused,
    gridProps: { ref, onKeyDown, onFocus, onBlur },
    cellProps: (row: number, column: number) => ({
      'data-cell': nameOf({ row, column }),
      tabIndex: row === at.row && column === at.column ? 0 : -1,
    }),
  };
}

const nameOf = ({ row, column }: RovingCell) => `${row}:${column}`;

/** The cell that an element belongs to. */
export function rovingCellOf(target: EventTarget): RovingCell | null {
  const name = target instanceof Element ? target.closest<HTMLElement>('[data-cell]')?.dataset['cell'] : undefined;
  const [row, column] = name?.split(':').map(Number) ?? [];
  return row === undefined || column === undefined ? null : { row, column };
}

function arrow(key: string, { row, column }: RovingCell): RovingCell | null {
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

const clamp = (value: number, count: number) => Math.max(0, Math.min(count - 1, value));
