import { describe, expect, test } from 'vitest';
import type { LogEntryData, LogWindowData } from './cells.ts';
import { countCoveredColumns, lastColumns, logOfServer, logRowCells } from './table.ts';

const entry = (index: number, overrides: Partial<LogEntryData> = {}): LogEntryData => ({
  index,
  term: 1,
  command: 'x=1',
  committed: false,
  isOnMajority: false,
  willBeOverwritten: false,
  ...overrides,
});
const window: LogWindowData = {
  first: 1,
  last: 4,
  longestLogLength: 4,
  entries: [
    entry(1, { committed: true }),
    entry(2, { isOnMajority: true, duplicateOfIndex: 1 }),
    entry(3, { willBeOverwritten: true }),
    entry(4),
  ],
  // One row per server id. Each cell is an index into `entries`, or -1 if the server has no entry there.
  rows: [[], [0, 1, 2, 3], [0, -1, -1, -1]],
};
const statesOf = (server: number, snapshotIndex: number) =>
  logRowCells(logOfServer(window, server, snapshotIndex), window).map(({ state }) => state);

describe('logRowCells', () => {
  test('gives each entry its state', () => {
    // 'majority' is uncommitted but on a majority, 'removed' will be overwritten, and 'open' is any other entry.
    expect(statesOf(1, 0)).toEqual(['committed', 'majority', 'removed', 'open']);
  });

  test('marks the indexes after the end of a log as missing', () => {
    expect(statesOf(2, 0)).toEqual(['committed', 'missing', 'missing', 'missing']);
  });

  test('marks the indexes in a snapshot as covered, never as missing', () => {
    expect(statesOf(2, 3)).toEqual(['covered', 'covered', 'covered', 'missing']);
  });

  test('hides overwritten entries and duplicates while a lesson hides conclusions that would reveal its answer', () => {
    const cells = (showsVerdicts: boolean) =>
      logRowCells(logOfServer(window, 1, 0), { first: 2, last: 3 }, showsVerdicts);
    expect(cells(true)).toMatchObject([{ index: 2, entry: { duplicateOfIndex: 1 } }, { state: 'removed' }]);
    expect(cells(false)).toMatchObject([{ index: 2, entry: { duplicateOfIndex: undefined } }, { state: 'open' }]);
  });
});

test('lastColumns keeps the end of the range and stays inside it', () => {
  expect(lastColumns({ first: 1, last: 30 }, 10)).toEqual({ first: 21, last: 30 });
  expect(lastColumns({ first: 25, last: 30 }, 10)).toEqual({ first: 25, last: 30 });
});

test.each([
  [0, 0],
  [4, 0],
  [6, 2],
  [20, 4],
])('a snapshot up to index %i covers %i of the columns 5 to 8', (snapshotIndex, count) => {
  expect(countCoveredColumns({ first: 5, last: 8 }, snapshotIndex)).toBe(count);
});
