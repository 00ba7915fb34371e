import { expect, test } from 'vitest';
import { arrangeRegions, type RegionBox } from './regions.ts';

const positionsOf = (boxes: readonly RegionBox[]) => arrangeRegions(boxes).map(({ region, x, y }) => [region, x, y]);

test('centers the cluster view above the timeline and the logs, whose rows stay aligned', () => {
  const stage: RegionBox = { region: 'stage', left: 0, top: 80, width: 1020, height: 496 };
  const timeline: RegionBox = { region: 'timeline', left: 0, top: 628, width: 1020, height: 272 };
  const logs: RegionBox = { region: 'logs', left: 1020, top: 576, width: 420, height: 299 };
  expect(positionsOf([stage, timeline, logs])).toEqual([
    ['stage', 210, 0],
    // The second row starts at 496 + 12, and the timeline's top is 52 px below that of the logs, as on the screen.
    ['timeline', 0, 508 + 52],
    ['logs', 1020, 508],
  ]);
});

test('stacks all views on a phone', () => {
  const stage: RegionBox = { region: 'stage', left: 0, top: 84, width: 390, height: 336 };
  const timeline: RegionBox = { region: 'timeline', left: 0, top: 420, width: 390, height: 166 };
  expect(positionsOf([stage, timeline])).toEqual([
    ['stage', 0, 0],
    ['timeline', 0, 348],
  ]);
});

test('places a single view at the origin', () => {
  expect(positionsOf([{ region: 'logs', left: 1020, top: 576, width: 420, height: 299 }])).toEqual([['logs', 0, 0]]);
});

test('places the timeline’s server labels next to the logs when only the logs are exported', () => {
  // 'heads' is the region with the timeline's server labels.
  const serverLabels: RegionBox = { region: 'heads', left: 0, top: 628, width: 96, height: 248 };
  const logs: RegionBox = { region: 'logs', left: 1020, top: 576, width: 420, height: 299 };
  expect(positionsOf([serverLabels, logs])).toEqual([
    ['heads', 0, 52],
    ['logs', 96, 0],
  ]);
});
