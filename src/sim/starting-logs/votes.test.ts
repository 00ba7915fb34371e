import { expect, test } from 'vitest';
import { serverLogsFrom } from './testing/server-logs.ts';
import { inferVotedFor } from './votes.ts';

test('infers a vote for the term’s leader where possible, and otherwise a vote for the server itself', () => {
  // Takes each server's log and currentTerm, and returns each server's votedFor, where 0 means no vote.
  const votes = (logs: readonly string[], terms?: readonly number[]) => {
    const servers = serverLogsFrom(logs, terms);
    return servers.map((server) => inferVotedFor(server, servers));
  };
  expect(votes(['1 2', '1 2 2', '1'])).toEqual([2, 2, 2]);
  // S4's log is more up to date than that of term 2's leader at its election, and S5 is in a later term.
  expect(votes(['1 2', '1 2', '1', '1 1', '1'], [2, 2, 2, 2, 3])).toEqual([1, 1, 1, 4, 5]);
  expect(votes(['', '', ''])).toEqual([0, 0, 0]);
});
