import { expect, test } from 'vitest';
import { RecentRows } from './recent-rows.ts';

test('reports a row as new the first time and as known immediately afterward, despite hash collisions', () => {
  // A row is a state of the model checker, encoded here as three integers.
  const recentRows = new RecentRows(3);
  const rows = Array.from({ length: 50_000 }, (_, i) => Int32Array.of(1 + (i % 7), i % 11, Math.floor(i / 77)));
  expect(rows.filter((row) => !recentRows.add(row) || recentRows.add(row))).toEqual([]);
});
