import { expect, test } from 'vitest';
import { arrangeRegions, type RegionBox } from './regions.ts';

const positionsOf = (boxes: readonly RegionBox[]) => arrangeRegions(boxes).map(({ region, x, y }) => [region, x, y]);

test('keeps the logs next to the cluster view, above the timeline', () => {
  const cluster: RegionBox = { region: 'cluster', left: 0, top: 130, width: 650, height: 464 };
  const logs: RegionBox = { region: 'logs', left: 650, top: 44, width: 400, height: 550 };
  const timeline: RegionBox = { region: 'timeline', left: 0, top: 654, width: 1050, height: 246 };
  expect(positionsOf([cluster, logs, timeline])).toEqual([
    // The lower view is centered in its row.
    ['cluster', 0, 43],
    ['logs', 650, 0],
    ['timeline', 0, 550 + 12],
  ]);
});

test('stacks all views on a phone', () => {
  const cluster: RegionBox = { region: 'cluster', left: 0, top: 84, width: 390, height: 336 };
  const logs: RegionBox = { region: 'logs', left: 0, top: 420, width: 390, height: 166 };
  expect(positionsOf([cluster, logs])).toEqual([
    ['cluster', 0, 0],
    ['logs', 0, 348],
  ]);
});

test('places a single view at the origin', () => {
  expect(positionsOf([{ region: 'logs', left: 1020, top: 576, width: 420, height: 299 }])).toEqual([['logs', 0, 0]]);
});
