import { expect, test } from 'vitest';
import { voteRejectionText } from './vote-rejections.ts';

/** What S1 with the first log hears from the others. */
const answer = (...logs: readonly (readonly number[])[]) => {
  const [asking, ...refusing] = logs.map((log, i) => ({ id: i + 1, currentTerm: 9, log }));
  return voteRejectionText(asking!, refusing);
};

test('a refusal tells how the two logs end', () => {
  expect(answer([1, 1, 2], [1, 1, 2, 3])).toBe('S2 refuses S1: its own log ends in term 3, a later one than 2.');
  expect(answer([1, 1], [1, 1, 1])).toBe('S2 refuses S1: its own log ends in the same term and is longer.');
  expect(answer([], [1])).toBe('S2 refuses S1, whose log is empty.');
});

test('several refusals of a candidate are told together', () => {
  expect(answer([1], [1, 2], [1, 2])).toBe('S2 and S3 refuse S1: their logs end in term 2, a later one than 1.');
  expect(answer([1], [1, 2], [1, 3])).toBe('S2 and S3 refuse S1: their logs end in later terms than 1.');
  expect(answer([1], [1, 1], [1, 1])).toBe('S2 and S3 refuse S1: their logs end in the same term and are longer.');
  expect(answer([1], [1, 1], [1, 3])).toBe(
    'S3 refuses S1: its own log ends in term 3, a later one than 1. S2 refuses, too: the same term, but longer.',
  );
});
