import { expect, test } from 'vitest';
import { type Search, startSearch } from './search.ts';

test('a search starts again after an error, but not after it has finished', () => {
  let attemptCount = 0;
  const continueSearch = startSearch(function* (): Search<number> {
    yield 1;
    if (++attemptCount < 3) throw new Error('Broken');
    return attemptCount;
  });
  const finish = () => continueSearch(() => false);
  expect(finish).toThrow('Broken');
  expect(finish).toThrow('Broken');
  expect(finish()).toEqual({ result: 3, positionCount: 1 });
  expect(finish()).toEqual({ result: 3, positionCount: 1 });
});
