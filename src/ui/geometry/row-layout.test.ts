import { describe, expect, test } from 'vitest';
import { rowLayout, screenClassOf, chooseVisibleRows, availableTimelineHeight } from './row-layout.ts';

// 'low' is a small laptop, and 'short' is even less tall, such as a phone in landscape.
describe('screen classes', () => {
  test.each([
    [1440, 900, 'desktop'],
    [1920, 1080, 'wide'],
    [820, 1180, 'tablet'],
    [390, 844, 'phone'],
    [844, 390, 'short'],
    [1440, 550, 'short'],
    [1280, 600, 'low'],
    [1366, 657, 'low'],
    [1536, 730, 'desktop'],
  ] as const)('classifies %i × %i as %s', (width, height, screen) => expect(screenClassOf(width, height)).toBe(screen));

  test('treats a small laptop as a desktop once the timeline is expanded', () =>
    expect(screenClassOf(1366, 657, true)).toBe('desktop'));
});

describe('row heights', () => {
  test.each([
    [1, 'desktop', 39],
    [5, 'desktop', 39],
    [5, 'wide', 46],
    [6, 'desktop', 39],
    [7, 'desktop', 33],
    [8, 'desktop', 29],
    [9, 'desktop', 26],
    [25, 'desktop', 26],
    [5, 'tablet', 30],
    [5, 'phone', 26],
  ] as const)('gives %i servers on a %s screen rows of %i px', (servers, screen, row) =>
    expect(rowLayout(servers, screen).rowHeight).toBe(row),
  );

  test('makes the timeline 248 px high for five servers, and at most 284 px for more', () => {
    expect(rowLayout(5, 'desktop').height).toBe(248);
    for (const servers of [6, 7, 8, 9, 25, 51]) expect(rowLayout(servers, 'desktop').height).toBeLessThanOrEqual(284);
  });

  test.each([
    [600, 22, 318],
    [657, 33, 320],
    [730, 22, 448],
    [780, 27, 470],
    [900, 39, 470],
  ])(
    'on a page %i px high, uses rows of %i px and leaves the cluster view at least %i px',
    (height, row, clusterHeight) => {
      const layout = rowLayout(5, 'desktop', availableTimelineHeight(height));
      const headlineHeight = height < 800 ? 56 : 80;
      expect(layout.rowHeight).toBe(row);
      expect(layout.visibleRowCount).toBe(5);
      // The playback controls are 52 px high.
      expect(height - headlineHeight - 52 - layout.height - layout.overviewHeight).toBeGreaterThanOrEqual(
        clusterHeight,
      );
    },
  );

  test('shows at most nine rows', () => {
    expect(rowLayout(9, 'desktop').visibleRowCount).toBe(9);
    expect(rowLayout(25, 'desktop').visibleRowCount).toBe(9);
  });

  test('shows five rows and a touch-sized overview on a phone, and a single strip on a short screen', () => {
    expect(rowLayout(5, 'phone')).toMatchObject({ visibleRowCount: 5, height: 150, overviewHeight: 44 });
    expect(rowLayout(9, 'phone')).toMatchObject({ visibleRowCount: 5, height: 150 });
    expect(rowLayout(5, 'short').height).toBe(28);
    expect(rowLayout(5, 'low').height).toBe(40);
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
