/**
 * Tests each statement in §5.2 of the paper, "Leader election".
 *
 * A log is written as the term of each entry: '1 1 2'. Per-server arrays are indexed by server id, so slot 0 is unused.
 * Ids such as RO-1 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { bootServer, defaultOptions, NOBODY, step } from '../index.ts';
import { requestVoteRequest, requestVoteResponse } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { logFromNotation } from '../testing/logs.ts';
import {
  votesOf,
  requestVoteInput,
  candidate,
  effectsOf,
  ELECTION_TIMEOUT,
  reportedFacts,
  reportedRules,
  follower,
  messageFrom,
  leader,
  sentMessagesOf,
  appendEntriesInput,
  setsTimer,
} from '../testing/servers.ts';
import { activeRules } from '../core/rules.ts';
import { ELECTION_TIMER_RULES } from '../roles/election-timer.ts';

const options = { ...defaultOptions(5), noop: false };

test('RO-1: a server starts as a follower with a running election timer', () => {
  const result = step(bootServer(1), { type: 'start' }, options);
  expect(result.server.volatile.role).toEqual({ name: 'follower' });
  expect(result.server.persistent).toMatchObject({ currentTerm: 0, votedFor: NOBODY });
  expect(setsTimer(result, 'election')).toBe(true);
  // A first start loses no volatile state, so PS-4 is not reported.
  expect(reportedRules(result)).toEqual(['RO-1']);
});

describe('staying a follower', () => {
  test('AE-2: AppendEntries from the current leader resets the election timer, even after a log mismatch', () => {
    expect(
      setsTimer(
        step(follower(), appendEntriesInput({ from: 2, term: 1, leaderLog: '', firstIndex: 1 }), options),
        'election',
      ),
    ).toBe(true);
    expect(
      setsTimer(
        step(follower(), appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1', firstIndex: 3 }), options),
        'election',
      ),
    ).toBe(true);
  });

  test('RV-5: granting a vote resets the election timer, and denying one does not', () => {
    expect(setsTimer(step(follower(), requestVoteInput({ from: 2, term: 1 }), options), 'election')).toBe(true);
    expect(
      setsTimer(step(follower({ votedFor: 3 }), requestVoteInput({ from: 2, term: 1 }), options), 'election'),
    ).toBe(false);
    expect(setsTimer(step(follower({ log: '1' }), requestVoteInput({ from: 2, term: 2 }), options), 'election')).toBe(
      false,
    );
  });

  test('RV-5: a follower that denies a vote reports that its timer was not reset, but a leader does not', () => {
    expect(reportedRules(step(follower({ votedFor: 3 }), requestVoteInput({ from: 2, term: 1 }), options))).toEqual([
      'RV-2 rejected',
      'RV-5 rejected',
    ]);
    expect(reportedRules(step(follower({ term: 2 }), requestVoteInput({ from: 2, term: 1 }), options))).toEqual([
      'RV-1 rejected',
      'RV-5 rejected',
    ]);
    expect(reportedRules(step(leader(options), requestVoteInput({ from: 2, term: 1 }), options))).toEqual([
      'RV-2 rejected',
    ]);
  });

  test('AE-6: a leader sends heartbeats to every follower each time its heartbeat timer expires', () => {
    let server = leader(options, { log: '1', matchIndex: { 2: 1, 3: 1, 4: 1, 5: 1 } });
    for (let round = 0; round < 2; round++) {
      const result = step(server, { type: 'timeout', timer: 'heartbeat' }, options);
      expect(effectsOf(result, 'send').map((sent) => sent.to)).toEqual([2, 3, 4, 5]);
      expect(sentMessagesOf(result)[0]).toMatchObject({ type: 'AppendEntriesRequest', prevLogIndex: 1, entries: [] });
      expect(setsTimer(result, 'heartbeat')).toBe(true);
      expect(result.server).toBe(server);
      server = result.server;
    }
  });
});

describe('starting an election', () => {
  const electionStart = step(follower({ term: 3, log: '1 3' }), ELECTION_TIMEOUT, options);

  test('EL-1: a follower that times out increments its term, becomes a candidate and votes for itself', () => {
    expect(electionStart.server.persistent).toMatchObject({ currentTerm: 4, votedFor: 1 });
    expect(electionStart.server.volatile.role.name).toBe('candidate');
    expect(reportedRules(electionStart)).toEqual(['EL-1', 'EL-2', 'PS-1']);
  });

  test('EL-1: a candidate sends RequestVote to all other servers in parallel', () => {
    expect(effectsOf(electionStart, 'send').map((sent) => sent.to)).toEqual([2, 3, 4, 5]);
    expect(sentMessagesOf(electionStart)).toEqual(Array(4).fill(requestVoteRequest(4, 1, logFromNotation('1 3'))));
  });

  test('EL-2: a candidate resets its election timer when the election starts', () => {
    expect(setsTimer(electionStart, 'election')).toBe(true);
  });
});

describe('winning', () => {
  test('EL-3: a candidate needs three of five votes to become leader', () => {
    const afterTwoVotes = step(candidate(options), messageFrom(2, requestVoteResponse(1, true)), options);
    expect(afterTwoVotes.server.volatile.role.name).toBe('candidate');
    expect(reportedFacts(afterTwoVotes, 'EL-3')).toEqual({ votes: 2, needed: 3 });
    const afterThreeVotes = step(afterTwoVotes.server, messageFrom(3, requestVoteResponse(1, true)), options);
    expect(afterThreeVotes.server.volatile.role.name).toBe('leader');
    expect(reportedFacts(afterThreeVotes, 'EL-3')).toEqual({ votes: 3, needed: 3 });
  });

  test('EL-3: a denied vote is recorded but not counted', () => {
    const result = step(candidate(options), messageFrom(2, requestVoteResponse(1, false)), options);
    expect(result.server.volatile.role).toEqual({
      name: 'candidate',
      votes: votesOf({ servers: 5, granted: [1], denied: [2] }),
    });
    expect(reportedFacts(result, 'EL-3')).toEqual({ votes: 1, needed: 3 });
  });

  test('EL-1, EL-3: the only server in a cluster wins as soon as its own vote is on disk', () => {
    const singleServer = { ...defaultOptions(1), noop: false };
    const { server } = step(follower(), ELECTION_TIMEOUT, singleServer);
    expect(server.volatile.role.name).toBe('candidate');
    expect(step(server, { type: 'written', write: 1, lastIndex: 0 }, singleServer).server.volatile.role.name).toBe(
      'leader',
    );
  });

  test('RV-2: a server votes only for the first candidate that asks in a term', () => {
    const firstResult = step(follower({ term: 2 }), requestVoteInput({ from: 2, term: 2 }), options);
    expect(sentMessagesOf(firstResult)).toEqual([requestVoteResponse(2, true)]);
    const secondResult = step(firstResult.server, requestVoteInput({ from: 3, term: 2 }), options);
    expect(sentMessagesOf(secondResult)).toEqual([requestVoteResponse(2, false)]);
    expect(reportedFacts(secondResult, 'RV-2')).toEqual({ votedFor: 2, term: 2 });
    expect(secondResult.server).toBe(firstResult.server);
  });

  test('RV-2: a server grants a repeated request from the same candidate', () => {
    const firstResult = step(follower({ term: 2 }), requestVoteInput({ from: 2, term: 2 }), options);
    const repeatedResult = step(firstResult.server, requestVoteInput({ from: 2, term: 2 }), options);
    expect(sentMessagesOf(repeatedResult)).toEqual([requestVoteResponse(2, true)]);
    expect(repeatedResult.server).toBe(firstResult.server);
  });

  test('RV-2: a server can vote again in a new term', () => {
    const result = step(follower({ term: 2, votedFor: 2 }), requestVoteInput({ from: 3, term: 3 }), options);
    expect(result.server.persistent).toMatchObject({ currentTerm: 3, votedFor: 3 });
  });

  test('RV-6: a server votes for a candidate that is not in its configuration', () => {
    expect(sentMessagesOf(step(follower(), requestVoteInput({ from: 9, term: 1 }), options))).toEqual([
      requestVoteResponse(1, true),
    ]);
  });

  test('EL-5: a new leader immediately sends heartbeats and stops its election timer', () => {
    const withTwoVotes = step(candidate(options), messageFrom(2, requestVoteResponse(1, true)), options).server;
    const result = step(withTwoVotes, messageFrom(3, requestVoteResponse(1, true)), options);
    expect(effectsOf(result, 'send').map((sent) => sent.to)).toEqual([2, 3, 4, 5]);
    expect(effectsOf(result, 'clearTimer')).toEqual([{ type: 'clearTimer', timer: 'election' }]);
    expect(setsTimer(result, 'heartbeat')).toBe(true);
    expect(result.server.volatile.leaderId).toBe(1);
  });

  test('EL-6: with no-op entries on, a new leader’s first AppendEntries contains a no-op from its term', () => {
    const cluster = new Cluster({ servers: 3, logs: ['1', '1', '1'], options: { noop: true } });
    cluster.elect(1, { voters: [2] });
    expect(cluster.logTerms(1)).toBe('1 2');
    expect(cluster.removeMessages((s) => s.from === 1 && s.message.type === 'AppendEntriesRequest')).toMatchObject([
      { to: 2, message: { prevLogIndex: 1, entries: [{ index: 2, term: 2, payload: { kind: 'noop' } }] } },
      { to: 3, message: { prevLogIndex: 1, entries: [{ index: 2, term: 2, payload: { kind: 'noop' } }] } },
    ]);
  });
});

describe('losing', () => {
  test('RO-2: a candidate becomes a follower when it hears from the leader of its term', () => {
    const result = step(
      candidate(options, { term: 2 }),
      appendEntriesInput({ from: 3, term: 2, leaderLog: '', firstIndex: 1 }),
      options,
    );
    expect(result.server.volatile).toMatchObject({ role: { name: 'follower' }, leaderId: 3 });
    expect(result.server.persistent.votedFor).toBe(1);
    expect(reportedRules(result)).toContain('RO-2');
  });

  test('RO-2, TM-1: a candidate becomes a follower when it hears from the leader of a later term', () => {
    const result = step(
      candidate(options, { term: 2 }),
      appendEntriesInput({ from: 3, term: 4, leaderLog: '', firstIndex: 1 }),
      options,
    );
    expect(result.server.volatile).toMatchObject({ role: { name: 'follower' }, leaderId: 3 });
    expect(result.server.persistent.currentTerm).toBe(4);
  });

  test('AE-1: a candidate rejects a leader from an earlier term and remains a candidate', () => {
    const s1 = candidate(options, { term: 2 });
    const result = step(s1, appendEntriesInput({ from: 3, term: 1, leaderLog: '', firstIndex: 1 }), options);
    expect(result.server).toBe(s1);
    expect(sentMessagesOf(result)).toMatchObject([{ success: false, term: 2 }]);
  });

  test('EL-4: a candidate that times out starts a new election in the next term', () => {
    const result = step(candidate(options, { term: 2 }), ELECTION_TIMEOUT, options);
    expect(result.server.persistent).toMatchObject({ currentTerm: 3, votedFor: 1 });
    expect(result.server.volatile.role).toEqual({ name: 'candidate', votes: votesOf({ servers: 5 }) });
    expect(reportedRules(result)).toContain('EL-4');
    expect(setsTimer(result, 'election')).toBe(true);
  });

  test('EL-2: the election timeout is the random sample, unchanged', () => {
    expect(activeRules(ELECTION_TIMER_RULES, options).electionTimeout(231_000, 150_000)).toBe(231_000);
  });
});
