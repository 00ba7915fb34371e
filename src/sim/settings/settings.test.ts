import { describe, expect, test } from 'vitest';
import { DEFAULT_SETTINGS, findSetting, formatSetting, SETTINGS } from '../index.ts';
import { settingProblem, settingsProblem } from './settings.ts';

describe.each(SETTINGS)('the setting $id', (dial) => {
  test('has text, a range, and a default within it', () => {
    expect(dial.label).toMatch(/^[A-Z][a-z, ]+$/);
    expect(dial.description).toMatch(/^[A-Z].*\.$/);
    for (const value of [dial.min, dial.default, dial.max]) expect(settingProblem(dial, value)).toBeNull();
    expect((dial.default - dial.min) % dial.step).toBe(0);
    expect(DEFAULT_SETTINGS[dial.id]).toBe(dial.default);
    expect(findSetting(dial.id)).toBe(dial);
  });

  test('rejects values outside its range', () => {
    for (const value of [dial.min - 1, dial.max + 1, dial.default + 0.5, NaN, '5', null]) {
      expect(settingProblem(dial, value)).toMatch(new RegExp(`^${dial.label} must be between .* and .*\\.$`));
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
