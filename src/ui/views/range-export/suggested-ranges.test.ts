import { expect, test } from 'vitest';
import { suggestedRanges } from './suggested-ranges.ts';

test('suggests ever shorter ranges that end at the current time', () => {
  const ranges = suggestedRanges(3_000_000, 5_000_000);
  expect(ranges.slice(0, 2)).toEqual([
    { from: 2_000_000, to: 3_000_000 },
    { from: 2_500_000, to: 3_000_000 },
  ]);
  expect(ranges.at(-1)).toEqual({ from: 2_999_000, to: 3_000_000 });
});

test('at the start of a run, suggests ranges within the recorded part', () => {
  expect(suggestedRanges(0, 4000).map(({ to }) => to)).toEqual([4000, 2000, 1000]);
  expect(suggestedRanges(0, 0)).toEqual([{ from: 0, to: 0 }]);
});
