import { describe, expect, test } from 'vitest';
import { niceStep, timeTicks } from './ticks.ts';

describe('ticks', () => {
  // Times are in microseconds, `scale` is in pixels per microsecond, and the labels are in seconds.
  const texts = (from: number, to: number, scale: number) => timeTicks(from, to, scale).map(({ text }) => text);

  test('fall on round times', () =>
    expect(texts(990_000, 1_310_000, 904 / 350_000)).toEqual(['1.00', '1.05', '1.10', '1.15', '1.20', '1.25', '1.30']));

  test('have no decimals when the axis spans minutes', () =>
    expect(texts(0, 350_000_000, 904 / 350_000_000)).toEqual(['0', '50', '100', '150', '200', '250', '300']));

  test('are neither repeated nor skipped at tile boundaries', () => {
    const scale = 904 / 350_000;
    const parts = [0, 1, 2, 3].flatMap((i) => texts(i * 87_500, (i + 1) * 87_500, scale));
    expect(parts).toEqual(texts(0, 350_000, scale));
  });

  test('are 1, 2 or 5 times a power of ten apart', () => {
    expect([1, 3, 7, 42_000, 51_000].map(niceStep)).toEqual([1, 5, 10, 50_000, 100_000]);
  });
});
