import { describe, expect, test } from 'vitest';
import { foldedColumns, placeLogPrefix } from './snapshots.ts';

const logs = (last: number) => ({ first: Math.max(1, last - 39), last, longest: last, entries: [], rows: [] });
const layout = { columns: 7, pitch: 53, cell: 49 };

describe('a snapshot in the logs', () => {
  test('is as wide as what it covers while all of that is in sight', () => {
    const seen = foldedColumns(logs(7), layout, [0, 1, 0], 88);
    expect(seen).toEqual({ first: 1, last: 7, folded: 0, pitch: 53 });
    expect(placeLogPrefix(seen, 1, 1)).toEqual({ left: 0, width: 49 });
    expect(placeLogPrefix(seen, 5, 1)).toEqual({ left: 0, width: 5 * 53 - 4 });
  });

  test('folds no columns while enough of it is in sight', () => {
    expect(foldedColumns(logs(12), layout, [0, 7, 0], 88)).toEqual({ first: 6, last: 12, folded: 0, pitch: 53 });
  });

  test('keeps room for its range where less is in sight, and the others keep their columns', () => {
    for (const upTo of [6, 3]) {
      const seen = foldedColumns(logs(12), layout, [0, upTo, 9], 88);
      expect(seen).toEqual({ first: 8, last: 12, folded: 2, pitch: 53 });
      expect(placeLogPrefix(seen, upTo, 1)).toEqual({ left: 5 * 53, width: 2 * 53 - 4 });
      expect(placeLogPrefix(seen, 9, 1)).toEqual({ left: 5 * 53, width: 4 * 53 - 4 });
    }
  });

  test('leaves one entry in sight however little room there is', () => {
    const narrow = { columns: 3, pitch: 20, cell: 16 };
    expect(foldedColumns(logs(50_000), narrow, [49_000], 88)).toEqual({
      first: 50_000,
      last: 50_000,
      folded: 2,
      pitch: 20,
    });
  });

  test('out of sight has no place', () => {
    expect(placeLogPrefix({ first: 6, last: 12, folded: 0, pitch: 53 }, 5, 1)).toBeNull();
  });
});
