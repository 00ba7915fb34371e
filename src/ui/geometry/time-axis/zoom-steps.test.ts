import { describe, expect, test } from 'vitest';
import { DEFAULT_WINDOW_STEP, heartbeatWindowStep, WINDOW_STEPS, windowStep } from './zoom-steps.ts';

const span = (step: number) => WINDOW_STEPS[step]! / 1_000_000;

describe('the window', () => {
  test.each([
    [0.001, 0.35],
    [0.05, 0.35],
    [0.1, 0.35],
    [0.2, 0.7],
    [1, 3.5],
    [10, 35],
    [100, 350],
  ])('at %fx it shows %f s', (speed, seconds) => expect(span(windowStep(speed, null))).toBe(seconds));

  test('keeps its width while the speed swings by less than two', () => {
    const one = windowStep(1, null);
    expect(windowStep(0.5, one)).toBe(one);
    expect(windowStep(2, one)).toBe(one);
    expect(windowStep(5, one)).toBeGreaterThan(one);
    expect(windowStep(0.05, one)).toBe(DEFAULT_WINDOW_STEP);
  });

  test('coming back to a speed comes back to its width', () => {
    const far = windowStep(100, windowStep(0.1, null));
    expect(span(windowStep(0.01, far))).toBe(0.35);
  });
});

test('a round fills at least a third of its window', () => {
  expect(span(heartbeatWindowStep(50_000))).toBe(0.14);
  expect(span(heartbeatWindowStep(1000))).toBe(0.007);
});
