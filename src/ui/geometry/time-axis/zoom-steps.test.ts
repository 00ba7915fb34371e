import { describe, expect, test } from 'vitest';
import { DEFAULT_WINDOW_STEP, heartbeatWindowStep, WINDOW_STEPS, windowStep } from './zoom-steps.ts';

const span = (step: number) => WINDOW_STEPS[step]! / 1_000_000;

describe('the visible time span', () => {
  test.each([
    [0.001, 0.35],
    [0.05, 0.35],
    [0.1, 0.35],
    [0.2, 0.7],
    [1, 3.5],
    [10, 35],
    [100, 350],
  ])('at %fx speed is %f s', (speed, seconds) => expect(span(windowStep(speed, null))).toBe(seconds));

  test('stays the same while the speed changes by a factor of two or less', () => {
    const normalSpeedStep = windowStep(1, null);
    expect(windowStep(0.5, normalSpeedStep)).toBe(normalSpeedStep);
    expect(windowStep(2, normalSpeedStep)).toBe(normalSpeedStep);
    expect(windowStep(5, normalSpeedStep)).toBeGreaterThan(normalSpeedStep);
    expect(windowStep(0.05, normalSpeedStep)).toBe(DEFAULT_WINDOW_STEP);
  });

  test('returns to the default when the speed slows down again', () => {
    const fastStep = windowStep(100, windowStep(0.1, null));
    expect(span(windowStep(0.01, fastStep))).toBe(0.35);
  });
});

test('zooms so that one heartbeat interval fills at least a third of the window', () => {
  expect(span(heartbeatWindowStep(50_000))).toBe(0.14);
  expect(span(heartbeatWindowStep(1000))).toBe(0.007);
});
