import { describe, expect, test } from 'vitest';
import {
  entryState,
  entryAt,
  hasUnsafeCommitIndex,
  shortCommand,
  shortEntryText,
  fullEntryText,
  type LogWindowData,
} from './cells.ts';
import { visibleIndexRange } from './table.ts';

/** Builds a log window from one string of terms per server. Entries up to index `lastCommittedIndex` are committed. */
function logs(rows: readonly string[], lastCommittedIndex = 0, firstIndex = 1): LogWindowData {
  const entries: LogWindowData['entries'][number][] = [];
  const lastIndex = firstIndex - 1 + Math.max(...rows.map((row) => row.split(' ').filter(Boolean).length));
  const positions = rows.map((row) =>
    Array.from({ length: lastIndex - firstIndex + 1 }, (_, i) => {
      const term = Number(row.split(' ').filter(Boolean)[i] ?? 0);
      if (term === 0) return -1;
      const index = firstIndex + i;
      const existingPosition = entries.findIndex((entry) => entry.index === index && entry.term === term);
      if (existingPosition >= 0) return existingPosition;
      const isCommitted = index <= lastCommittedIndex;
      entries.push({
        index,
        term,
        command: `x=${index}`,
        committed: isCommitted,
        isOnMajority: isCommitted,
        willBeOverwritten: false,
      });
      return entries.length - 1;
    }),
  );
  return { first: firstIndex, last: lastIndex, longestLogLength: lastIndex, entries, rows: [[], ...positions] };
}

describe('log columns', () => {
  test('shows the end of a long log, and starts a short log at its first index', () => {
    expect(visibleIndexRange(logs(['1 1 1 1 1 1 1 1 1 1 1 1']), 7)).toEqual({ first: 6, last: 12 });
    expect(visibleIndexRange(logs(['1 1 1']), 7)).toEqual({ first: 1, last: 3 });
    expect(visibleIndexRange(logs(['2 2 2'], 0, 998), 7)).toEqual({ first: 998, last: 1000 });
  });

  test('shows empty columns from index 1 while all logs are empty', () =>
    expect(visibleIndexRange(logs(['', '']), 7)).toEqual({ first: 1, last: 7 }));
});

test.each([
  ['x=4', 'x4'],
  ['y=12', 'y12'],
  ['name=4', 'name=4'],
  ['x=1000', 'x=1000'],
  ['del x', '−x'],
  ['x+1', 'x+'],
  ['', '–'],
])('shortens the command "%s" to "%s"', (command, text) => expect(shortCommand(command)).toBe(text));

test.each([
  ['S1–3', 'S1–3'],
  ['S1, S3, S5', 'S1,3,5'],
  ['S1–3, learner S4', 'S1–3+'],
])('always shortens the configuration "%s" to "%s"', (command, text) => {
  const entry = { command, kind: 'configuration' } as const;
  expect(shortEntryText(entry)).toBe(text);
  expect(fullEntryText(entry)).toBe(text);
});

test.each([
  ['joint', 'S1–3 and S3–5, learners S6, S7', 'C_old,new'],
  ['new', 'S3–5', 'C_new'],
] as const)('labels the %s entry of a change by joint consensus with its name', (jointPhase, command, text) => {
  const entry = { command, kind: 'configuration', jointPhase } as const;
  expect(shortEntryText(entry)).toBe(text);
  expect(fullEntryText(entry)).toBe(text);
});

test('derives an entry’s state, and doesn’t reveal a future overwrite while verdicts are hidden', () => {
  const entry = { index: 1, term: 1, command: '', committed: false, isOnMajority: false, willBeOverwritten: false };
  // `open` means uncommitted, and `removed` means that the entry will be overwritten. Passing `false` hides that
  // verdict.
  expect(entryState(entry)).toBe('open');
  expect(entryState({ ...entry, isOnMajority: true })).toBe('majority');
  expect(entryState({ ...entry, isOnMajority: true, committed: true })).toBe('committed');
  expect(entryState({ ...entry, willBeOverwritten: true })).toBe('removed');
  expect(entryState({ ...entry, willBeOverwritten: true }, false)).toBe('open');
});

test('finds an entry by server and index, but only within the window', () => {
  const window = logs(['1 1 2', '1 1'], 0, 4);
  expect(entryAt(window, 1, 6)?.term).toBe(2);
  expect(entryAt(window, 2, 6)).toBeUndefined();
  expect(entryAt(window, 1, 3)).toBeUndefined();
  expect(entryAt(window, 9, 4)).toBeUndefined();
});

test('detects a commitIndex that covers an uncommitted entry', () => {
  const window = logs(['1 1 2', '1 1 3'], 2);
  // The arguments are the window, a server and its commitIndex.
  expect(hasUnsafeCommitIndex(window, 1, 2)).toBe(false);
  expect(hasUnsafeCommitIndex(window, 1, 3)).toBe(true);
});
