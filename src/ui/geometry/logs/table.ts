/**
 * The content of the log table, whatever it is drawn with: one cell for each server and index. The live table, the handout,
 * the scenario previews and the model checker's runs all draw these cells.
 */
import { range } from 'd3';
import type { Index, ServerId } from '../../../raft/core/types.ts';
import { entryAt, type EntryState, entryState, type LogEntryData, type LogWindowData } from './cells.ts';

/** The columns of a table, by log index. Both ends are included. */
export interface LogColumnRange {
  readonly first: Index;
  readonly last: Index;
}

/** `covered`: the index is in the server's snapshot. `missing`: the server has no entry at the index. */
export type LogTableCell =
  | { readonly index: Index; readonly state: 'covered' | 'missing'; readonly entry: null }
  | { readonly index: Index; readonly state: EntryState; readonly entry: LogEntryData };

export interface LogRowSource {
  /** The last index in the server's snapshot; 0 if it has none. */
  readonly snapshotIndex: Index;
  readonly entryAt: (index: Index) => LogEntryData | undefined;
}

export const logOfServer = (window: LogWindowData, server: ServerId, snapshotIndex: Index): LogRowSource => ({
  snapshotIndex,
  entryAt: (index) => entryAt(window, server, index),
});

/** The last `count` columns up to `last`, without going below `first`. */
export const lastColumns = ({ first, last }: LogColumnRange, count: number): LogColumnRange => ({
  first: Math.max(1, first, last - count + 1),
  last,
});

/** The columns that fit, ending where the window ends. While all logs are empty, the columns start at index 1. */
export const visibleIndexRange = (window: LogWindowData, columns: number): LogColumnRange =>
  lastColumns({ first: window.first, last: window.longestLogLength === 0 ? columns : window.last }, columns);

export const columnIndexes = ({ first, last }: LogColumnRange): Index[] => range(first, last + 1);

/** How many of the columns a snapshot covers. */
export const countCoveredColumns = ({ first, last }: LogColumnRange, snapshotIndex: Index): number =>
  Math.max(0, Math.min(snapshotIndex, last) - first + 1);

/**
 * One row of the table. While a lesson's question is open, `showsVerdicts` is false: the cells then don't reveal that an
 * entry will be overwritten, or that it is a duplicate that won't be executed.
 */
export function logRowCells(log: LogRowSource, columns: LogColumnRange, showsVerdicts = true): LogTableCell[] {
  return columnIndexes(columns).map((index) => {
    if (index <= log.snapshotIndex) return { index, state: 'covered', entry: null };
    const entry = log.entryAt(index);
    if (!entry) return { index, state: 'missing', entry: null };
    return {
      index,
      state: entryState(entry, showsVerdicts),
      entry: showsVerdicts ? entry : { ...entry, duplicateOfIndex: undefined },
    };
  });
}
