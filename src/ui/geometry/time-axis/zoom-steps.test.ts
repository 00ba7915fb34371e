import { describe, expect, test } from 'vitest';
import { DEFAULT_ZOOM_LEVEL, heartbeatZoomLevel, ZOOM_LEVEL_SPANS, zoomLevelForSpeed } from './zoom-steps.ts';

const span = (level: number) => ZOOM_LEVEL_SPANS[level]! / 1_000_000;

// The second argument of `zoomLevelForSpeed` is the current level, or null if there is none yet.
describe('the visible time span', () => {
  test.each([
    [0.001, 0.35],
    [0.05, 0.35],
    [0.1, 0.35],
    [0.2, 0.7],
    [1, 3.5],
    [10, 35],
    [100, 350],
  ])('at %fx speed is %f s', (speed, seconds) => expect(span(zoomLevelForSpeed(speed, null))).toBe(seconds));

  test('stays the same while the speed changes by a factor of two or less', () => {
    const normalSpeedLevel = zoomLevelForSpeed(1, null);
    expect(zoomLevelForSpeed(0.5, normalSpeedLevel)).toBe(normalSpeedLevel);
    expect(zoomLevelForSpeed(2, normalSpeedLevel)).toBe(normalSpeedLevel);
    expect(zoomLevelForSpeed(5, normalSpeedLevel)).toBeGreaterThan(normalSpeedLevel);
    expect(zoomLevelForSpeed(0.05, normalSpeedLevel)).toBe(DEFAULT_ZOOM_LEVEL);
  });

  test('returns to the default when the speed slows down again', () => {
    const fastLevel = zoomLevelForSpeed(100, zoomLevelForSpeed(0.1, null));
    expect(span(zoomLevelForSpeed(0.01, fastLevel))).toBe(0.35);
  });
});

test('zooms so that one heartbeat interval fills at least a third of the window', () => {
  expect(span(heartbeatZoomLevel(50_000))).toBe(0.14);
  expect(span(heartbeatZoomLevel(1000))).toBe(0.007);
});
