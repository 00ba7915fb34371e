import { expect, test } from 'vitest';
import { serverLogsFrom } from './testing/server-logs.ts';
import { inferVotedFor } from './votes.ts';

test('every vote is spent: on the leader of the term, or on oneself', () => {
  const votes = (logs: readonly string[], terms?: readonly number[]) => {
    const holders = serverLogsFrom(logs, terms);
    return holders.map((holder) => inferVotedFor(holder, holders));
  };
  expect(votes(['1 2', '1 2 2', '1'])).toEqual([2, 2, 2]);
  // S4 has more than the leader of term 2 had, and S5 has gone on.
  expect(votes(['1 2', '1 2', '1', '1 1', '1'], [2, 2, 2, 2, 3])).toEqual([1, 1, 1, 4, 5]);
  expect(votes(['', '', ''])).toEqual([0, 0, 0]);
});
