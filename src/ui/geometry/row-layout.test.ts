import { describe, expect, test } from 'vitest';
import { chooseVisibleRows, rowLayout } from './row-layout.ts';

describe('row heights', () => {
  test.each([
    [1, 'desktop', 37],
    [5, 'desktop', 37],
    [7, 'desktop', 34],
    [9, 'desktop', 26],
    [25, 'desktop', 26],
    [5, 'phone', 26],
  ] as const)('gives %i servers on a %s screen rows of %i px', (servers, screen, row) =>
    expect(rowLayout(servers, screen).rowHeight).toBe(row),
  );

  test('makes the timeline 245 px high for five servers, and at most 300 px for more', () => {
    expect(rowLayout(5, 'desktop').height).toBe(245);
    for (const servers of [6, 7, 8, 9, 25, 51]) expect(rowLayout(servers, 'desktop').height).toBeLessThanOrEqual(300);
  });

  test('keeps its height when the first clients appear, so that the cluster view doesn’t move', () =>
    expect([0, 1, 2].map((clients) => rowLayout(5, 'desktop', 284, clients).height)).toEqual([245, 245, 245]));

  test('shows at most nine rows, and five on a phone', () => {
    expect(rowLayout(9, 'desktop').visibleRowCount).toBe(9);
    expect(rowLayout(25, 'desktop').visibleRowCount).toBe(9);
    expect(rowLayout(9, 'phone', 166).visibleRowCount).toBe(5);
  });
});

describe('visible rows', () => {
  // The leader and the candidates are pinned. `chooseVisibleRows` also takes the row count and the scroll offset.
  const servers = (pinned: readonly number[]) =>
    Array.from({ length: 12 }, (_, i) => ({ id: i + 1, isPinned: pinned.includes(i + 1) }));

  test('are sorted by id if all of them fit', () =>
    expect(chooseVisibleRows(servers([7]).slice(0, 9), 9, 0)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]));

  test('start with the leader and the candidates if the rows scroll', () => {
    expect(chooseVisibleRows(servers([7]), 5, 0)).toEqual([7, 1, 2, 3, 4]);
    expect(chooseVisibleRows(servers([3, 7]), 5, 4)).toEqual([3, 7, 6, 8, 9]);
  });

  test('stop scrolling at the last server', () =>
    expect(chooseVisibleRows(servers([7]), 5, 99)).toEqual([7, 9, 10, 11, 12]));

  test('still scroll if every server is a candidate', () => {
    const allCandidates = servers([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
    expect(chooseVisibleRows(allCandidates, 5, 0)).toEqual([1, 2, 3, 4, 5]);
    expect(chooseVisibleRows(allCandidates, 5, 7)).toEqual([1, 2, 3, 11, 12]);
  });
});
