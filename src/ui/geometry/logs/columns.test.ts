import { expect, test } from 'vitest';
import { firstConflictIndex, logColumns } from './columns.ts';
import type { LogWindowData } from './cells.ts';
import { visibleIndexRange } from './table.ts';

/** Builds a log window from one string of terms per server. */
function logs(...rows: readonly string[]): LogWindowData {
  const entries: LogWindowData['entries'][number][] = [];
  const positions = rows.map((row) =>
    row.split(' ').map((term, i) => {
      entries.push({
        index: i + 1,
        term: Number(term),
        command: `x=${i + 1}`,
        committed: false,
        isOnMajority: false,
        willBeOverwritten: false,
      });
      return entries.length - 1;
    }),
  );
  const last = Math.max(...positions.map(({ length }) => length));
  return { first: 1, last, longestLogLength: last, entries, rows: [[], ...positions] };
}
const figure7 = logs('1 1 1 4 4 5 5 6 6 6', '1 1 1 4', '1 1 1 4 4 5 5 6 6 6 7 7', '1 1 1 2 2 2 3 3 3 3 3');

test('uses wide cells with full commands for short logs', () => {
  // The third argument forces cells to show only terms.
  expect(logColumns(372, logs('1 2', '1'), false)).toEqual({
    columnCount: 4,
    columnPitch: 92,
    cellWidth: 88,
    termsOnly: false,
    fitsFullCommands: true,
  });
  expect(logColumns(372, logs('1 1 1 1 1 1 1'), false)).toMatchObject({
    columnCount: 7,
    cellWidth: 49,
    fitsFullCommands: false,
  });
});

test('reserves space after the last entry until the cells need it', () => {
  const columnsFor = (row: string) => logColumns(372, logs(row), false, { reservedWidth: 165 });
  expect(columnsFor('1 1 1').columnPitch * 3).toBeLessThanOrEqual(372 - 160);
  expect(columnsFor('1 1 1 1 1 1 1')).toMatchObject({ columnCount: 7, cellWidth: 49 });
});

test('finds the first index at which terms differ, ignoring missing entries', () => {
  expect(firstConflictIndex(figure7)).toBe(4);
  expect(firstConflictIndex(logs('1 1 1', '1'))).toBe(Infinity);
});

test('shows only terms if that brings an old conflict into view', () => {
  const layout = logColumns(372, figure7, false);
  expect(layout.termsOnly).toBe(true);
  expect(layout.cellWidth).toBeGreaterThanOrEqual(32);
  expect(visibleIndexRange(figure7, layout.columnCount).first).toBeLessThanOrEqual(4);
  // On a wider page, the whole log fits.
  expect(visibleIndexRange(figure7, logColumns(432, figure7, false).columnCount)).toEqual({ first: 1, last: 12 });
});

test('shows only terms if that brings all of a snapshot into view', () => {
  const tenEntries = logs('1 1 1 1 1 1 1 1 1 1', '1 1');
  expect(logColumns(372, tenEntries, false)).toMatchObject({ columnCount: 6, termsOnly: false });
  expect(logColumns(372, tenEntries, false, { hasSnapshot: true })).toMatchObject({ columnCount: 10, termsOnly: true });
  const longLog = logs(Array.from({ length: 30 }, () => '1').join(' '));
  expect(logColumns(372, longLog, false, { hasSnapshot: true }).termsOnly).toBe(false);
});

test('keeps the commands if the logs agree, or if narrow cells wouldn’t reveal the conflict either', () => {
  const thirtyTerms = Array.from({ length: 30 }, () => '3').join(' ');
  expect(logColumns(372, logs(thirtyTerms, thirtyTerms), false).termsOnly).toBe(false);
  expect(logColumns(372, logs(thirtyTerms, '3 2'), false).termsOnly).toBe(false);
});
