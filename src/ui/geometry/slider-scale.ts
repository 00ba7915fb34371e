/** Where a dial's value stands on its slider: times and entries on a cubic scale, so that few and many both have room. */
import { scalePow } from 'd3';
import type { SettingDefinition } from '../../sim/settings/settings.ts';

export const SLIDER_STEPS = 1000;

/** From positions to values. */
const scaleOf = ({ unit, min, max }: SettingDefinition) =>
  scalePow([0, SLIDER_STEPS], [min, max])
    .exponent(unit === 'ms' || unit === 'entries' ? 3 : 1)
    .clamp(true);

export const sliderPositionOf = (dial: SettingDefinition, value: number): number =>
  Math.round(scaleOf(dial).invert(value));

/** The nearest value the dial can stand at. */
export const sliderValueAt = (dial: SettingDefinition, position: number): number =>
  Math.round(scaleOf(dial)(position) / dial.step) * dial.step;

/** Where the slider moved to from `value`: at least one step on, so that no press of a key is lost to rounding. */
export function valueAfterSliderMove(dial: SettingDefinition, value: number, position: number): number {
  const next = sliderValueAt(dial, position);
  const direction = Math.sign(position - sliderPositionOf(dial, value));
  if (next !== value || direction === 0) return next;
  return Math.min(dial.max, Math.max(dial.min, value + direction * dial.step));
}
