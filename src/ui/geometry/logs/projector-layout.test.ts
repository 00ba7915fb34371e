import { expect, test } from 'vitest';
import { CELL_GAP, type LogWindowData } from './cells.ts';
import { projectorColumns, projectorRows, fitCommandFont } from './projector-layout.ts';

/**
 * The space next to the cluster view in a 16:9 presentation. The layout is 540 px high, so sizes double on a 1080p
 * projector.
 */
const AVAILABLE_WIDTH = 405;
const HEIGHT = 242;

function log(length: number, command = 'x=1', term = 1): LogWindowData {
  const entries = Array.from({ length }, (_, i) => ({
    ...{ index: i + 1, term, command },
    ...{ committed: false, isOnMajority: false, willBeOverwritten: false },
  }));
  return { first: 1, last: length, longestLogLength: length, entries, rows: [[], [...entries.keys()]] };
}

test('draws terms at about 50 px and commands at about 38 px on a 1080p projector, and no text below 26 px', () => {
  const { termFontSize, commandFontSize } = projectorRows(HEIGHT, 5);
  expect(2 * termFontSize).toBeGreaterThanOrEqual(46);
  expect(2 * commandFontSize).toBeGreaterThanOrEqual(35);
  for (const servers of [1, 3, 7, 9, 40]) {
    const rows = projectorRows(HEIGHT, servers);
    expect(2 * Math.min(rows.termFontSize, rows.commandFontSize)).toBeGreaterThanOrEqual(26);
    expect(rows.cellHeight).toBeLessThan(rows.rowHeight);
    expect(rows.termFontSize).toBeLessThan(rows.cellHeight);
  }
});

test('shows commands for up to four entries, and only terms for five or more', () => {
  const rows = projectorRows(HEIGHT, 5);
  const fourEntryLayout = projectorColumns(AVAILABLE_WIDTH, log(4), rows);
  expect(fourEntryLayout).toMatchObject({ columnCount: 4, termsOnly: false });
  expect(fourEntryLayout.commandOf(log(4).entries[0]!)).toBe('x=1');
  expect(4 * fourEntryLayout.columnPitch).toBeLessThanOrEqual(AVAILABLE_WIDTH + CELL_GAP);
  expect(projectorColumns(AVAILABLE_WIDTH, log(1), rows).cellWidth).toBe(fourEntryLayout.cellWidth);
  expect(projectorColumns(AVAILABLE_WIDTH, log(5), rows)).toMatchObject({ columnCount: 5, termsOnly: true });
  expect(projectorColumns(AVAILABLE_WIDTH, log(400), rows).columnCount).toBeLessThan(20);
});

test('abbreviates a command that doesn’t fit, and omits it instead of truncating it', () => {
  const rows = projectorRows(HEIGHT, 5);
  const window = log(4, 'x=10');
  expect(projectorColumns(270, window, rows).commandOf(window.entries[0]!)).toBe('');
  expect(projectorColumns(300, window, rows).commandOf(window.entries[0]!)).toBe('x10');
  expect(projectorColumns(AVAILABLE_WIDTH, log(4, 'account=1000'), rows).termsOnly).toBe(true);
});

test('shrinks the command font to make commands fit, but not below the legible minimum', () => {
  const rows = projectorRows(HEIGHT, 5);
  const window = log(4, 'S1–5');
  const smallerFontLayout = fitCommandFont(300, window, rows);
  expect(projectorColumns(300, window, rows).termsOnly).toBe(true);
  expect(projectorColumns(300, window, smallerFontLayout).termsOnly).toBe(false);
  expect(smallerFontLayout.commandFontSize).toBeGreaterThanOrEqual(13);
  expect(fitCommandFont(150, window, rows)).toBe(rows);
  expect(fitCommandFont(AVAILABLE_WIDTH, window, rows)).toEqual(rows);
});
