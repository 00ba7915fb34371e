import { expect, test } from 'vitest';
import { previewSegments, previewLayout } from './preview.ts';

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('fits %i rows inside the box without overlap', (servers) => {
  const { firstRowY, rowSpacing, height, width, left, contentWidth } = previewLayout(servers);
  const lastRowY = firstRowY + (servers - 1) * rowSpacing;
  expect(firstRowY).toBeGreaterThanOrEqual(20);
  expect(lastRowY).toBeLessThanOrEqual(height - 20 + 1e-9);
  expect(rowSpacing).toBeGreaterThanOrEqual(21);
  expect(left + contentWidth).toBeLessThan(width);
});

test('keeps the same aspect ratio for any cluster size', () => {
  const aspectRatios = [1, 5, 7, 9].map(previewLayout).map(({ width, height }) => (width / height).toFixed(6));
  expect(new Set(aspectRatios).size).toBe(1);
});

test('keeps only the last of several overlapping term bullets at the start of a row', () => {
  const segment = (at: number, term: number) => ({ at, term, role: 'follower', status: 'up' }) as const;
  const timeRange = { from: 0, to: 1000, scale: 1 };
  // Takes [time, term] pairs, and returns the segments that are kept as 'term@time'.
  const terms = (...segments: Parameters<typeof segment>[]) =>
    previewSegments(
      segments.map((args) => segment(...args)),
      timeRange,
    ).map(({ at, term }) => `${term}@${at}`);
  expect(terms([0, 0], [8, 1], [500, 2])).toEqual(['1@0', '2@500']);
  expect(terms([0, 0], [8, 1], [15, 2], [30, 3])).toEqual(['2@0', '3@30']);
  expect(terms([0, 0], [40, 1])).toEqual(['0@0', '1@40']);
  expect(terms([0, 4])).toEqual(['4@0']);
  expect(terms()).toEqual([]);
});
