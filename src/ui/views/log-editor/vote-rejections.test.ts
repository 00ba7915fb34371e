import { expect, test } from 'vitest';
import { voteRejectionText } from './vote-rejections.ts';

/** What S1 with the first log hears from the others. */
const answer = (...logs: readonly (readonly number[])[]) => {
  const [asking, ...refusing] = logs.map((log, i) => ({ id: i + 1, currentTerm: 9, log }));
  return voteRejectionText(asking!, refusing);
};

test('a refusal tells how the two logs end', () => {
  expect(answer([1, 1, 2], [1, 1, 2, 3])).toBe(
    'S2 won’t vote for S1, because its own log ends in term 3 and S1’s log ends in term 2.',
  );
  expect(answer([1, 1], [1, 1, 1])).toBe(
    'S2 won’t vote for S1, because its own log ends in the same term and is longer.',
  );
  expect(answer([], [1])).toBe('S2 won’t vote for S1, whose log is empty.');
});

test('several refusals of a candidate are told together', () => {
  expect(answer([1], [1, 2], [1, 2])).toBe(
    'S2 and S3 won’t vote for S1, because their logs end in term 2 and S1’s log ends in term 1.',
  );
  expect(answer([1], [1, 2], [1, 3])).toBe(
    'S2 and S3 won’t vote for S1, because their logs end in later terms and S1’s log ends in term 1.',
  );
  expect(answer([1], [1, 1], [1, 1])).toBe(
    'S2 and S3 won’t vote for S1, because their logs end in the same term and are longer.',
  );
  expect(answer([1], [1, 1], [1, 3])).toBe(
    'S3 won’t vote for S1, because its own log ends in term 3 and S1’s log ends in term 1. S2 won’t vote for S1 either, because its own log ends in the same term and is longer.',
  );
});
