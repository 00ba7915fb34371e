/**
 * Tests §5.4 of the paper, "Safety": the election restriction and the commit rule. See also `figure8.test.ts`.
 *
 * A log is written as the term of each entry: '1 1 2'. Ids such as RV-3 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, step } from '../index.ts';
import { requestVoteResponse, appendEntriesSuccess } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import {
  requestVoteInput,
  reportedFacts,
  reportedRules,
  follower,
  messageFrom,
  leader,
  sentMessagesOf,
} from '../testing/servers.ts';

const options = { ...defaultOptions(5), noop: false };

describe('§5.4.1, election restriction', () => {
  test.each([
    ['an equal log', '1 1', '1 1', true],
    ['two empty logs', '', '', true],
    ['the same last term, and longer', '1 1', '1 1 1', true],
    ['the same last term, but shorter', '1 1 1', '1 1', false],
    ['a later last term, though shorter', '1 1 1 1', '1 2', true],
    ['an earlier last term, though longer', '1 2', '1 1 1 1', false],
    ['only the candidate has entries', '', '1', true],
    ['only the voter has entries', '1', '', false],
  ])('RV-3: %s: voter %j, candidate %j, vote granted: %s', (_, voterLog, candidateLog, granted) => {
    const result = step(
      follower({ term: 2, log: voterLog }),
      requestVoteInput({ from: 2, term: 3, log: candidateLog }),
      options,
    );
    expect(sentMessagesOf(result)).toEqual([requestVoteResponse(3, granted)]);
    expect(reportedRules(result).includes(granted ? 'RV-3' : 'RV-3 rejected')).toBe(true);
  });

  test('RV-3: the report of a denied vote includes the values that were compared', () => {
    const result = step(
      follower({ term: 2, log: '1 2' }),
      requestVoteInput({ from: 2, term: 3, log: '1 1 1' }),
      options,
    );
    expect(reportedFacts(result, 'RV-3')).toEqual({
      lastLogTerm: 1,
      lastLogIndex: 3,
      ownLastLogTerm: 2,
      ownLastLogIndex: 2,
    });
  });

  test('RV-3: a server that is missing a committed entry cannot win an election', () => {
    const cluster = new Cluster({ servers: 5 });
    cluster.elect(1, { voters: [2, 3] });
    cluster.sendWrite(1);
    cluster.replicate(1, 2);
    cluster.replicate(1, 3);
    cluster.crash(1);
    cluster.fireElectionTimer(5);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(5)).toBe(false);
    cluster.fireElectionTimer(2);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(2)).toBe(true);
  });
});

describe('§5.4.2, entries of earlier terms', () => {
  test('CM-1: a leader does not commit an entry from an earlier term by counting replicas', () => {
    const s1 = leader(options, { term: 4, log: '1 2', commitIndex: 1, matchIndex: { 2: 2 } });
    const result = step(s1, messageFrom(3, appendEntriesSuccess({ term: 4, prevLogIndex: 1, matchIndex: 2 })), options);
    expect(result.server.volatile.commitIndex).toBe(1);
    expect(reportedFacts(result, 'CM-1')).toEqual({ index: 2, term: 2, copies: 3, needed: 3, currentTerm: 4 });
  });

  test('CM-1, CM-2: an entry from the leader’s term commits on a majority, along with all earlier entries', () => {
    const s1 = leader(options, { term: 4, log: '1 2 4', commitIndex: 1, matchIndex: { 2: 3 } });
    const result = step(s1, messageFrom(3, appendEntriesSuccess({ term: 4, prevLogIndex: 1, matchIndex: 3 })), options);
    expect(result.server.volatile.commitIndex).toBe(3);
    expect(reportedRules(result)).toEqual(['LR-4', 'CM-1', 'CM-2', 'AP-1']);
  });

  test('LR-7: an entry keeps its original term when a later leader replicates it', () => {
    const cluster = new Cluster({ servers: 3, logs: ['1 2', '1', '1'] });
    cluster.elect(1, { voters: [2] });
    cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    expect(cluster.logTerms(3)).toBe('1 2 3');
  });
});

describe('§5.5, crashes of followers and candidates', () => {
  test('LR-3, AE-8: a follower that crashes between writing an entry and replying accepts the retry without changing its log', () => {
    const cluster = new Cluster({ servers: 3 });
    cluster.elect(1, { voters: [2] });
    cluster.sendWrite(1);
    cluster.deliver(1, 2);
    cluster.removeMessages(() => true);
    cluster.crash(2);
    cluster.restart(2);
    cluster.sendHeartbeats(1);
    const stateBeforeRetry = cluster.server(2).persistent;
    cluster.deliver(1, 2);
    expect(cluster.server(2).persistent).toBe(stateBeforeRetry);
    cluster.deliver(2, 1);
    expect(cluster.server(1).volatile.commitIndex).toBe(1);
  });
});
