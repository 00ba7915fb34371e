import { describe, expect, test } from 'vitest';
import { visibleColumnsWithSnapshots, placeLogPrefix } from './snapshots.ts';

const logs = (last: number) => ({ first: Math.max(1, last - 39), last, longestLogLength: last, entries: [], rows: [] });
const layout = { columnCount: 7, columnPitch: 53, cellWidth: 48 };

describe('a snapshot in the log table', () => {
  test('spans the columns that it covers if all of them are visible', () => {
    // The last two arguments are the last index of each server's snapshot, and the width of the snapshot's label.
    const visible = visibleColumnsWithSnapshots(logs(7), layout, [0, 1, 0], 88);
    expect(visible).toEqual({ first: 1, last: 7, earlierEntriesColumnCount: 0, columnPitch: 53 });
    // `placeLogPrefix` takes the snapshot's last index, and the index of the cell from which `left` is measured.
    expect(placeLogPrefix(visible, 1, 1)).toEqual({ left: 0, width: 48 });
    expect(placeLogPrefix(visible, 5, 1)).toEqual({ left: 0, width: 5 * 53 - 5 });
  });

  test('takes no extra columns if its visible part is wide enough for its label', () => {
    expect(visibleColumnsWithSnapshots(logs(12), layout, [0, 7, 0], 88)).toEqual({
      first: 6,
      last: 12,
      earlierEntriesColumnCount: 0,
      columnPitch: 53,
    });
  });

  test('takes extra columns for its label otherwise, without moving the remaining entries', () => {
    for (const snapshotIndex of [6, 3]) {
      const visible = visibleColumnsWithSnapshots(logs(12), layout, [0, snapshotIndex, 9], 88);
      expect(visible).toEqual({ first: 8, last: 12, earlierEntriesColumnCount: 2, columnPitch: 53 });
      expect(placeLogPrefix(visible, snapshotIndex, 1)).toEqual({ left: 5 * 53, width: 2 * 53 - 5 });
      expect(placeLogPrefix(visible, 9, 1)).toEqual({ left: 5 * 53, width: 4 * 53 - 5 });
    }
  });

  test('leaves at least one entry visible', () => {
    const narrowLayout = { columnCount: 3, columnPitch: 20, cellWidth: 15 };
    expect(visibleColumnsWithSnapshots(logs(50_000), narrowLayout, [49_000], 88)).toEqual({
      first: 50_000,
      last: 50_000,
      earlierEntriesColumnCount: 2,
      columnPitch: 20,
    });
  });

  test('has no position if it is scrolled out of view', () => {
    expect(placeLogPrefix({ first: 6, last: 12, earlierEntriesColumnCount: 0, columnPitch: 53 }, 5, 1)).toBeNull();
  });
});
