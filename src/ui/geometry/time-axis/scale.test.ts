import { expect, test } from 'vitest';
import { timeAtLeftEdge, panOrigin, timeAtRightEdge, timeAt, xOfTime, zoomOrigin } from './scale.ts';

// The origin is the time that is drawn at `originX`. Times are in microseconds, and `scale` is in pixels per
// microsecond.
const axis = { scale: 0.01, originX: 600, width: 1000 };
const origin = 500_000;
const limits = { min: 0, max: 900_000 };

test('the origin is at originX, and the edges follow from the scale', () => {
  expect(xOfTime(origin, origin, axis)).toBe(600);
  expect([timeAtLeftEdge(origin, axis), timeAtRightEdge(origin, axis)]).toEqual([440_000, 540_000]);
});

test('timeAt is the inverse of xOfTime', () => {
  expect(timeAt(xOfTime(470_000, origin, axis), origin, axis)).toBeCloseTo(470_000);
});

test('panning stops at the limits', () => {
  expect([-1e9, 20_000, 1e9].map((offset) => panOrigin(origin, offset, limits))).toEqual([0, 520_000, 900_000]);
});

test('zooming keeps the time under the pointer in place', () => {
  const zoomedAxis = { ...axis, scale: 0.04, originX: 800 };
  expect(timeAt(150, zoomOrigin(origin, 150, axis, zoomedAxis, limits), zoomedAxis)).toBeCloseTo(
    timeAt(150, origin, axis),
  );
});

test('zooming out stops at the limits', () => {
  expect(zoomOrigin(origin, 0, axis, { ...axis, scale: 0.0001 }, limits)).toBe(limits.max);
});
