import { expect, test } from 'vitest';
import { logRows, spaceBelowCells } from './rows.ts';

test('stacks the term and the command for five servers on a laptop, with room for the marks below', () => {
  const rows = logRows(385, 5);
  expect(rows).toMatchObject({ rowHeight: 76, cellHeight: 48, showsCommandBelowTerm: true });
  expect(spaceBelowCells(rows)).toBeGreaterThanOrEqual(20);
});

test('fits nine servers on a laptop and five on a phone without scrolling', () => {
  expect(9 * logRows(385, 9).rowHeight).toBeLessThanOrEqual(385);
  expect(logRows(147, 5)).toMatchObject({ rowHeight: 29, cellHeight: 25, showsCommandBelowTerm: false });
});

test('keeps every cell tall enough for its text, at any height and cluster size', () => {
  for (let height = 0; height < 900; height += 13)
    for (const serverCount of [1, 3, 5, 9, 15, 51]) {
      const rows = logRows(height, serverCount);
      expect(rows.cellHeight).toBeGreaterThanOrEqual(rows.showsCommandBelowTerm ? 34 : 18);
      expect(spaceBelowCells(rows)).toBeGreaterThan(0);
    }
});
