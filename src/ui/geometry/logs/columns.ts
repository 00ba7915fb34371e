/**
 * How the columns of the logs stand: wide while there is room, narrow where that brings into sight an old conflict, or what
 * a snapshot covers.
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
  /** Cells say the term and no command. */
  readonly termsOnly: boolean;
  /** There is room for commands as they are written. */
  readonly whole: boolean;
}

/** A term alone is legible in so many pixels. */
const NARROW = 32;

/**
 * `beside`: pixels that stay free behind the last entry while cells need no more than they must have; `hasSnapshot`: a log
 * begins behind a snapshot.
 */
export function logColumns(
  room: number,
  window: LogWindowData,
  termsOnly: boolean,
  { beside = 0, hasSnapshot = false } = {},
): LogColumns {
  const { entries, longest } = window;
  const usual = columnLayout(room, entries, termsOnly);
  if (termsOnly) return { ...usual, termsOnly, whole: false };
  const narrow = fitting(room, Math.max(NARROW, ...entries.map(({ term }) => cellWidth(term, 0))));
  const telling = hasSnapshot ? 1 : firstDifference(window);
  if (telling < longest - usual.columns + 1 && telling >= longest - narrow + 1)
    return { ...stretched(room, Math.min(narrow, longest)), termsOnly: true, whole: false };
  // Never fewer columns than cells of the widest kind would make: the first entries do not shift one another.
  const free = Math.max(room - beside, Math.min(room, longest * usual.pitch));
  const columns = Math.min(usual.columns, Math.max(longest, fitting(free, MAX_CELL_WIDTH)));
  const wide = stretched(free, columns);
  const whole = entries.every((entry) => cellWidth(entry.term, widthInLetters(fullEntryText(entry))) <= wide.cell);
  return { ...wide, termsOnly: false, whole };
}

const fitting = (room: number, cell: number): number => Math.max(1, Math.floor((room + CELL_GAP) / (cell + CELL_GAP)));

function stretched(room: number, columns: number): LogColumnLayout {
  const pitch = Math.min(MAX_CELL_WIDTH + CELL_GAP, Math.floor((room + CELL_GAP) / columns));
  return { columns, pitch, cell: pitch - CELL_GAP };
}

/** The lowest index of the window at which two logs hold entries of different terms; Infinity when there is none. */
export function firstDifference({ first, last, entries, rows }: LogWindowData): Index {
  for (let index = first; index <= last; index++) {
    const terms = new Set(
      rows.map((row) => entries[row?.[index - first] ?? -1]?.term).filter((term) => term !== undefined),
    );
    if (terms.size > 1) return index;
  }
  return Infinity;
}
