/**
 * Maps slider positions to a setting's values. Durations and entry counts use a cubic scale, so that both small and
 * large values are easy to pick.
 */
import { scalePow } from 'd3';
import type { SettingDefinition } from '../../sim/settings/settings.ts';

/** The number of steps on a setting's slider. */
export const SLIDER_STEPS = 1000;

/** Returns the scale from slider positions to values. */
const scaleOf = ({ unit, min, max }: SettingDefinition) =>
  scalePow([0, SLIDER_STEPS], [min, max])
    .exponent(unit === 'ms' || unit === 'entries' ? 3 : 1)
    .clamp(true);

export const sliderPositionOf = (setting: SettingDefinition, value: number): number =>
  Math.round(scaleOf(setting).invert(value));

/** Returns the value at a slider position, rounded to the setting's step. */
export const sliderValueAt = (setting: SettingDefinition, position: number): number =>
  Math.round(scaleOf(setting)(position) / setting.step) * setting.step;

/**
 * Returns the new value after the slider moves to `position`. The value changes by at least one step, so that rounding
 * never swallows a key press.
 */
export function valueAfterSliderMove(setting: SettingDefinition, value: number, position: number): number {
  const next = sliderValueAt(setting, position);
  const direction = Math.sign(position - sliderPositionOf(setting, value));
  if (next !== value || direction === 0) return next;
  return Math.min(setting.max, Math.max(setting.min, value + direction * setting.step));
}
