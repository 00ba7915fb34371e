import { describe, expect, test } from 'vitest';
import { DEFAULT_SETTINGS, findSetting, formatSetting, SETTINGS } from '../index.ts';
import { SETTING_HELP } from './help.ts';
import { settingsProblem } from './contradictions.ts';
import { settingProblem } from './settings.ts';

describe.each(SETTINGS)('the setting $id', (setting) => {
  test('has text, a range, and a default within it', () => {
    expect(setting.label).toMatch(/^[A-Z][a-z, ]+$/);
    expect(SETTING_HELP[setting.id]).toMatch(/^[A-Z].*\.$/);
    for (const value of [setting.min, setting.default, setting.max]) expect(settingProblem(setting, value)).toBeNull();
    expect((setting.default - setting.min) % setting.step).toBe(0);
    expect(DEFAULT_SETTINGS[setting.id]).toBe(setting.default);
    expect(findSetting(setting.id)).toBe(setting);
  });

  test('rejects values outside its range', () => {
    for (const value of [setting.min - 1, setting.max + 1, setting.default + 0.5, NaN, '5', null]) {
      expect(settingProblem(setting, value)).toMatch(new RegExp(`^${setting.label} must be between .* and .*\\.$`));
    }
  });
});

test('values are formatted with their units', () => {
  expect(formatSetting(findSetting('latency')!, 5500)).toBe('5.5 ms');
  expect(formatSetting(findSetting('loss')!, 25)).toBe('2.5%');
});

test('the minimum election timeout is not longer than the maximum', () => {
  expect(settingsProblem(DEFAULT_SETTINGS)).toBeNull();
  expect(settingsProblem({ ...DEFAULT_SETTINGS, electionTimeoutMax: 100_000 })).toMatch(
    /^The minimum election timeout \(150 ms\)/,
  );
});
