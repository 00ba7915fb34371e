import { expect, test } from 'vitest';
import { RecentRows } from './recent-rows.ts';

test('a row is known right after it was added, and never before, however many share its place', () => {
  const recent = new RecentRows(3);
  const rows = Array.from({ length: 50_000 }, (_, i) => Int32Array.of(1 + (i % 7), i % 11, Math.floor(i / 77)));
  expect(rows.filter((row) => !recent.add(row) || recent.add(row))).toEqual([]);
});
