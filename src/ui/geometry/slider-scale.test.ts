import { describe, expect, test } from 'vitest';
import { SETTINGS } from '../../sim/settings/settings.ts';
import { valueAfterSliderMove, sliderPositionOf, SLIDER_STEPS, sliderValueAt } from './slider-scale.ts';

describe.each(SETTINGS.map((dial) => [dial.id, dial] as const))('the slider of %s', (_, dial) => {
  test('reaches both ends', () => {
    expect([sliderValueAt(dial, 0), sliderValueAt(dial, SLIDER_STEPS)]).toEqual([dial.min, dial.max]);
    expect([sliderPositionOf(dial, dial.min), sliderPositionOf(dial, dial.max)]).toEqual([0, SLIDER_STEPS]);
  });
  test('finds the position of every value it can stand at again', () => {
    for (let position = 0; position <= SLIDER_STEPS; position++) {
      const value = sliderValueAt(dial, position);
      expect(sliderValueAt(dial, sliderPositionOf(dial, value))).toBe(value);
    }
  });
  test('moves on every press of a key and stays in range', () => {
    let value: number = dial.min;
    for (let press = 0; press < 50 && value < dial.max; press++) {
      const next = valueAfterSliderMove(dial, value, sliderPositionOf(dial, value) + 1);
      expect(next).toBeGreaterThan(value);
      expect(next).toBeLessThanOrEqual(dial.max);
      value = next;
    }
    expect(valueAfterSliderMove(dial, value, sliderPositionOf(dial, value) - 1)).toBeLessThan(value);
    expect(valueAfterSliderMove(dial, dial.min, sliderPositionOf(dial, dial.min) - 1)).toBe(dial.min);
  });
});
