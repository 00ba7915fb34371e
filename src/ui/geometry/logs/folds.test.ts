import { expect, test } from 'vitest';
import { foldLogs } from './folds.ts';
import { columnIndexes, foldAt } from './table.ts';

/** Returns the headers of seven columns. Each log is a string of terms, starting at index `first`. A 0 is a missing entry. */
function headersOf(terms: readonly string[], first = 1, snapshotIndex = 0): string {
  const flags = { command: '', committed: false, isOnMajority: false, willBeOverwritten: false };
  const logs = ['', ...terms].map((log) =>
    Array.from(log, (term, i) => ({ ...flags, index: first + i, term: Number(term) })),
  );
  const entries = logs.flat();
  const rows = logs.map((log) => log.map((entry) => (entry.term === 0 ? -1 : entries.indexOf(entry))));
  const last = Math.max(0, ...entries.map(({ index }) => index));
  const columns = foldLogs({ first, last, longestLogLength: last, entries, rows }, 7, [0, snapshotIndex]);
  return columnIndexes(columns)
    .map((index) => (foldAt(columns, index) ? '…' : index))
    .join(' ');
}

test.each([
  ['empty logs have empty columns', [''], '1 2 3 4 5 6 7'],
  ['logs that fit are whole', ['1111111', '12'], '1 2 3 4 5 6 7'],
  ['equal logs show their newest entries', ['11111111', '11111111'], '… 3 4 5 6 7 8'],
  ['the end of a short log stays in view', ['111111111111', '111'], '… 3 … 9 10 11 12'],
  ['the start of a conflict stays in view', ['111111111111', '122222'], '1 2 … 6 … 11 12'],
  ['the ends of logs come before conflicts', ['111111111111', '11122222', '1111111111'], '… 7 8 9 10 11 12'],
  ['compacted entries are no conflict', ['111122222222', '001122222222'], '… 7 8 9 10 11 12'],
])('%s', (_, logs, headers) => {
  expect(headersOf(logs)).toBe(headers);
});

test('the end of a snapshot stays in view, unless the page has not received that entry', () => {
  expect(headersOf(['111111111111'], 1, 4)).toBe('… 4 … 9 10 11 12');
  expect(headersOf(['111111111111'], 21, 4)).toBe('… 27 28 29 30 31 32');
});
