import { range } from 'd3';
import { expect, test } from 'vitest';
import type { LogWindowData } from './cells.ts';
import { projectorLogColumns, projectorLogRows } from './projector.ts';
import { spaceBelowCells } from './rows.ts';

/** The space of the entries next to the cluster view, before the presentation is scaled up. */
const [WIDTH, HEIGHT] = [404, 242];

function logOfLength(length: number): LogWindowData {
  const flags = { committed: true, isOnMajority: true, willBeOverwritten: false };
  const entries = range(1, length + 1).map((index) => ({ index, term: 1, command: 'x=1', ...flags }));
  return { first: 1, last: length, longestLogLength: length, entries, rows: [[], range(length)] };
}

const columnsFor = (length: number, keepsCommands = false) =>
  projectorLogColumns(WIDTH, logOfLength(length), { ...projectorLogRows(HEIGHT, 5), keepsCommands });

test('up to nine servers fit without scrolling, with room below the cells for the applied line', () => {
  for (const serverCount of range(1, 10)) {
    const rows = projectorLogRows(HEIGHT, serverCount);
    expect(serverCount * rows.rowHeight).toBeLessThanOrEqual(HEIGHT);
    expect(rows.cellTop).toBeGreaterThanOrEqual(0);
    expect(spaceBelowCells(rows)).toBeGreaterThanOrEqual(5);
  }
});

test('the rows of a large cluster scroll instead of becoming too low for their text', () => {
  expect(projectorLogRows(HEIGHT, 25).cellHeight).toBeGreaterThanOrEqual(20);
});

test('a growing log first gets smaller text, and then large terms without commands', () => {
  const [short, medium, long] = [3, 6, 9].map((length) => columnsFor(length));
  expect(short).toMatchObject({ textScale: 1.5, layout: { termsOnly: false } });
  expect(medium).toMatchObject({ textScale: 1, layout: { termsOnly: false } });
  expect(long).toMatchObject({ textScale: 1.5, layout: { termsOnly: true } });
  expect(long!.layout.columnCount).toBeGreaterThanOrEqual(9);
});

test('a log that must keep its commands scrolls, with large text', () => {
  const { textScale, layout } = columnsFor(9, true);
  expect(textScale).toBe(1.5);
  expect(layout.commandOf(logOfLength(1).entries[0]!)).toBe('x=1');
  expect(layout.columnCount).toBeLessThan(9);
});
