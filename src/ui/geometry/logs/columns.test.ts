import { expect, test } from 'vitest';
import { firstDifference, logColumns } from './columns.ts';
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
        majority: false,
        // Whether the entry will be overwritten.
        doomed: false,
      });
      return entries.length - 1;
    }),
  );
  const last = Math.max(...positions.map(({ length }) => length));
  return { first: 1, last, longest: last, entries, rows: [[], ...positions] };
}
const figure7 = logs('1 1 1 4 4 5 5 6 6 6', '1 1 1 4', '1 1 1 4 4 5 5 6 6 6 7 7', '1 1 1 2 2 2 3 3 3 3 3');

test('uses wide cells with full commands for short logs', () => {
  // The third argument forces cells to show only terms. `pitch` is the distance between cells, and `cell` their width.
  expect(logColumns(372, logs('1 2', '1'), false)).toEqual({
    columns: 4,
    pitch: 92,
    cell: 88,
    termsOnly: false,
    fitsFullCommands: true,
  });
  expect(logColumns(372, logs('1 1 1 1 1 1 1'), false)).toMatchObject({
    columns: 7,
    cell: 49,
    fitsFullCommands: false,
  });
});

test('reserves space after the last entry until the cells need it', () => {
  // `beside` is the space to keep free after the last entry, in pixels.
  const columnsFor = (row: string) => logColumns(372, logs(row), false, { beside: 165 });
  expect(columnsFor('1 1 1').pitch * 3).toBeLessThanOrEqual(372 - 160);
  expect(columnsFor('1 1 1 1 1 1 1')).toMatchObject({ columns: 7, cell: 49 });
});

test('finds the first index at which terms differ, ignoring missing entries', () => {
  expect(firstDifference(figure7)).toBe(4);
  expect(firstDifference(logs('1 1 1', '1'))).toBe(Infinity);
});

test('shows only terms if that brings an old conflict into view', () => {
  const layout = logColumns(372, figure7, false);
  expect(layout.termsOnly).toBe(true);
  expect(layout.cell).toBeGreaterThanOrEqual(32);
  expect(visibleIndexRange(figure7, layout.columns).first).toBeLessThanOrEqual(4);
  // On a wider page, the whole log fits.
  expect(visibleIndexRange(figure7, logColumns(432, figure7, false).columns)).toEqual({ first: 1, last: 12 });
});

test('shows only terms if that brings all of a snapshot into view', () => {
  const tenEntries = logs('1 1 1 1 1 1 1 1 1 1', '1 1');
  expect(logColumns(372, tenEntries, false)).toMatchObject({ columns: 6, termsOnly: false });
  expect(logColumns(372, tenEntries, false, { hasSnapshot: true })).toMatchObject({ columns: 10, termsOnly: true });
  const longLog = logs(Array.from({ length: 30 }, () => '1').join(' '));
  expect(logColumns(372, longLog, false, { hasSnapshot: true }).termsOnly).toBe(false);
});

test('keeps the commands if the logs agree, or if narrow cells wouldn’t reveal the conflict either', () => {
  const thirtyTerms = Array.from({ length: 30 }, () => '3').join(' ');
  expect(logColumns(372, logs(thirtyTerms, thirtyTerms), false).termsOnly).toBe(false);
  expect(logColumns(372, logs(thirtyTerms, '3 2'), false).termsOnly).toBe(false);
});
