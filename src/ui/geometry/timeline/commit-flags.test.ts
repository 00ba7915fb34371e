import { expect, test } from 'vitest';
import { chooseLabeledFlags } from './commit-flags.ts';

// A flag marks where a server advanced commitIndex. `chooseLabeledFlags` takes the flags and the width of a label, and
// returns the indexes of the flags that get one.
const flag = (x: number, server = 1) => ({ x, server });

test('labels a flag if the previous label in its row leaves room', () => {
  expect([...chooseLabeledFlags([flag(0), flag(10), flag(20), flag(25), flag(60)], 20)]).toEqual([0, 2, 4]);
  expect([...chooseLabeledFlags([flag(0), flag(10, 2), flag(15)], 20)]).toEqual([0, 1]);
});

test('keeps existing labels when more flags are added', () => {
  const flags = [0, 5, 31, 33, 70].map((x) => flag(x));
  const earlierLabels = [...chooseLabeledFlags(flags.slice(0, 3), 30)];
  expect([...chooseLabeledFlags(flags, 30)].slice(0, earlierLabels.length)).toEqual(earlierLabels);
});
