import { expect, test } from 'vitest';
import { FingerprintSet } from './fingerprint-set.ts';

test.each([0, -1, 2 ** 31 - 1])('a state is new only with fewer crashes than before (high half %i)', (high) => {
  const set = new FingerprintSet();
  const results = [2, 2, 3, 1].map((crashCount) => set.add(7, high, crashCount));
  expect(results).toEqual([true, false, false, true]);
  // These make the set grow.
  for (let low = 8; low < 2000; low++) set.add(low, high);
  expect([1, 0, 0].map((crashCount) => set.add(7, high, crashCount))).toEqual([false, true, false]);
});
