import { expect, test } from 'vitest';
import { parseTypedNumber } from './number-parser.ts';

test.each([
  ['12', 12],
  [' 12.5 ', 12.5],
  ['12,5', 12.5],
  ['50 ms', 50],
  ['5\u202f%', 5],
  ['1,500', 1500],
  ['1.000', 1000],
  ["12'500", 12500],
  ['1\u00a0500', 1500],
  ['7.125', 7.125],
  ['0,125', 0.125],
  ['0.050', 0.05],
  ['-3', -3],
  ['10/s', 10],
  ['10 per second', 10],
  ['1 entry', 1],
  ['5,000 entries', 5000],
])('parses %j as %d', (text, expected) => expect(parseTypedNumber(text)).toBe(expected));

test.each(['', ' ', 'ms', 'ten', '1 2', '1,5,0', '12 s'])('returns NaN for %j', (text) =>
  expect(parseTypedNumber(text)).toBeNaN(),
);
