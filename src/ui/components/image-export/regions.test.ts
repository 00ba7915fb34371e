import { expect, test } from 'vitest';
import { arrangeRegions, type RegionBox } from './regions.ts';

const places = (boxes: readonly RegionBox[]) => arrangeRegions(boxes).map(({ piece, x, y }) => [piece, x, y]);

test('on the wide screen the stage stands over the middle, and the rows of timeline and logs stay in line', () => {
  const stage: RegionBox = { piece: 'stage', left: 0, top: 80, width: 1020, height: 496 };
  const timeline: RegionBox = { piece: 'timeline', left: 0, top: 628, width: 1020, height: 272 };
  const logs: RegionBox = { piece: 'logs', left: 1020, top: 576, width: 420, height: 299 };
  expect(places([stage, timeline, logs])).toEqual([
    ['stage', 210, 0],
    ['timeline', 0, 508 + 52],
    ['logs', 1020, 508],
  ]);
});

test('on a phone all stand one below the other', () => {
  const stage: RegionBox = { piece: 'stage', left: 0, top: 84, width: 390, height: 336 };
  const timeline: RegionBox = { piece: 'timeline', left: 0, top: 420, width: 390, height: 166 };
  expect(places([stage, timeline])).toEqual([
    ['stage', 0, 0],
    ['timeline', 0, 348],
  ]);
});

test('one view is the whole picture', () => {
  expect(places([{ piece: 'logs', left: 1020, top: 576, width: 420, height: 299 }])).toEqual([['logs', 0, 0]]);
});

test('logs without the timeline take the ids of its rows along', () => {
  const heads: RegionBox = { piece: 'heads', left: 0, top: 628, width: 96, height: 248 };
  const logs: RegionBox = { piece: 'logs', left: 1020, top: 576, width: 420, height: 299 };
  expect(places([heads, logs])).toEqual([
    ['heads', 0, 52],
    ['logs', 96, 0],
  ]);
});
