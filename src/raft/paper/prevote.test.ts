/**
 * Tests PreVote (diss. §9.6). Where the dissertation leaves a case open, the behavior follows etcd.
 *
 * A log is written as the term of each entry: '1 1 2'. Per-server arrays are indexed by server id, so slot 0 is unused.
 * Ids such as PV-1 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, NOBODY, step } from '../index.ts';
import { preVoteRequest, preVoteResponse, requestVoteRequest, requestVoteResponse } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { logFromNotation } from '../testing/logs.ts';
import {
  votesOf,
  preVoteInput,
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
  installSnapshotInput,
  setsTimer,
  MIN_ELECTION_TIMEOUT_PASSED,
} from '../testing/servers.ts';
import { emptyLog } from '../core/log.ts';

const options = { ...defaultOptions(5), noop: false, preVote: true };

describe('requesting pre-votes', () => {
  const s1 = follower({ term: 3, votedFor: 2, log: '1 3', leaderId: 2, hearsLeader: true });
  const preVoteStart = step(s1, ELECTION_TIMEOUT, options);

  test('PV-1: a server sends PreVote for the next term to all other servers, without changing its term or vote', () => {
    expect(effectsOf(preVoteStart, 'send').map(({ to }) => to)).toEqual([2, 3, 4, 5]);
    expect(sentMessagesOf(preVoteStart)).toEqual(Array(4).fill(preVoteRequest(4, 1, logFromNotation('1 3'))));
    expect(preVoteStart.server.persistent).toBe(s1.persistent);
    expect(effectsOf(preVoteStart, 'persist')).toEqual([]);
    expect(preVoteStart.server.volatile).toMatchObject({
      role: { name: 'preCandidate', votes: votesOf({ servers: 5, granted: [1] }) },
    });
  });

  test('PV-1, EL-2: a pre-candidate retries after another timeout, still without a new term', () => {
    const retryResult = step(preVoteStart.server, ELECTION_TIMEOUT, options);
    expect(sentMessagesOf(retryResult)).toEqual(sentMessagesOf(preVoteStart));
    for (const result of [preVoteStart, retryResult]) expect(setsTimer(result, 'election')).toBe(true);
  });

  test('PV-1, EL-8: a pre-candidate forgets the old leader', () => {
    expect(preVoteStart.server.volatile.leaderId).toBe(NOBODY);
  });

  test('PV-1: a candidate that times out also runs PreVote before it starts another term', () => {
    const result = step(candidate(options, { term: 3 }), ELECTION_TIMEOUT, options);
    expect(sentMessagesOf(result)).toEqual(Array(4).fill(preVoteRequest(4, 1, emptyLog())));
    expect(result.server.persistent).toMatchObject({ currentTerm: 3, votedFor: 1 });
    // A late vote from the failed election does not count as a pre-vote.
    const lateVoteResult = step(result.server, messageFrom(2, requestVoteResponse(3, true)), options);
    expect(lateVoteResult).toMatchObject({ server: result.server, effects: [] });
  });

  test('PV-4: the only server in a cluster starts the election immediately', () => {
    const singleServer = { ...defaultOptions(1), preVote: true };
    const result = step(follower(), ELECTION_TIMEOUT, singleServer);
    expect(result.server.persistent).toMatchObject({ currentTerm: 2, votedFor: 1 });
    expect(reportedRules(result)).toEqual(['PV-1', 'EL-2', 'PV-4', 'EL-1']);
  });
});

describe('replying to PreVote', () => {
  const replyOf = (voter: ReturnType<typeof follower>, input: ReturnType<typeof preVoteInput>) => {
    const result = step(voter, input, options);
    // PV-4: a PreVote request never changes the voter's state or resets its election timer.
    expect(result.server).toBe(voter);
    expect(result.effects).toHaveLength(1);
    return sentMessagesOf(result)[0];
  };
  const granted = (term: number) => preVoteResponse(term, true);
  const denied = (term: number) => preVoteResponse(term, false);

  test('PV-2, PV-3: a granted pre-vote carries the proposed term, which the voter does not adopt', () => {
    const voter = follower({ id: 2, term: 3, log: '1 3' });
    for (const term of [4, 9])
      expect(replyOf(voter, preVoteInput({ from: 1, term, log: '1 3' }))).toEqual(granted(term));
  });

  test('PV-2, RV-3: a voter denies a pre-vote if the sender’s log is less up-to-date', () => {
    const voter = follower({ id: 2, term: 3, log: '1 3' });
    for (const log of ['1', '1 1 1'])
      expect(replyOf(voter, preVoteInput({ from: 1, term: 4, log }))).toEqual(denied(3));
  });

  test('PV-2: a voter denies pre-votes until it has not heard from the leader for the minimum election timeout', () => {
    const voter = follower({ id: 2, term: 3, leaderId: 3, hearsLeader: true });
    expect(replyOf(voter, preVoteInput({ from: 1, term: 4 }))).toEqual(denied(3));
    expect(reportedFacts(step(voter, preVoteInput({ from: 1, term: 4 }), options), 'PV-2')).toEqual({
      leaderId: 3,
      term: 4,
    });
    const afterSilence = step(voter, MIN_ELECTION_TIMEOUT_PASSED, options);
    expect(reportedRules(afterSilence)).toEqual(['PV-2']);
    expect(replyOf(afterSilence.server, preVoteInput({ from: 1, term: 4 }))).toEqual(granted(4));
  });

  test('PV-2: heartbeats, mismatched entries and snapshot chunks all count as hearing from the current leader', () => {
    for (const input of [
      appendEntriesInput({ from: 3, term: 3, leaderLog: '', firstIndex: 1 }),
      appendEntriesInput({ from: 3, term: 3, leaderLog: '1 1', firstIndex: 3 }),
      installSnapshotInput({ from: 3, term: 3, lastIncludedIndex: 4, lastIncludedTerm: 1, offset: 0, end: 2 }),
    ]) {
      const result = step(follower({ id: 2, term: 3 }), input, options);
      expect(setsTimer(result, 'minElection')).toBe(true);
      expect(replyOf(result.server, preVoteInput({ from: 1, term: 4, log: '1 1' }))).toEqual(denied(3));
    }
    const staleLeaderResult = step(
      follower({ id: 2, term: 3 }),
      appendEntriesInput({ from: 3, term: 2, leaderLog: '', firstIndex: 1 }),
      options,
    );
    expect(replyOf(staleLeaderResult.server, preVoteInput({ from: 1, term: 4 }))).toEqual(granted(4));
  });

  test('PV-2: a leader denies a pre-vote, and a candidate grants one', () => {
    expect(
      sentMessagesOf(step(leader(options, { id: 2, term: 3 }), preVoteInput({ from: 1, term: 4 }), options)),
    ).toEqual([denied(3)]);
    expect(replyOf(candidate(options, { id: 2, term: 3 }), preVoteInput({ from: 1, term: 4 }))).toEqual(granted(4));
  });

  test('PV-2: a pre-vote for the voter’s current term is denied if it voted for another server or knows the leader', () => {
    const request = preVoteInput({ from: 1, term: 3 });
    expect(replyOf(follower({ id: 2, term: 3 }), request)).toEqual(granted(3));
    expect(replyOf(follower({ id: 2, term: 3, votedFor: 1 }), request)).toEqual(granted(3));
    expect(replyOf(follower({ id: 2, term: 3, votedFor: 4 }), request)).toEqual(denied(3));
    expect(replyOf(follower({ id: 2, term: 3, leaderId: 4 }), request)).toEqual(denied(3));
    expect(replyOf(follower({ id: 2, term: 4 }), request)).toEqual(denied(4));
  });

  test('PV-4: a pre-vote is not binding, so a voter can grant it to two servers and then vote for either', () => {
    const voter = follower({ id: 2, term: 3 });
    expect(replyOf(voter, preVoteInput({ from: 1, term: 4 }))).toEqual(granted(4));
    expect(replyOf(voter, preVoteInput({ from: 3, term: 4 }))).toEqual(granted(4));
    expect(sentMessagesOf(step(voter, requestVoteInput({ from: 3, term: 4 }), options))).toEqual([
      requestVoteResponse(4, true),
    ]);
  });
});

describe('counting pre-votes', () => {
  const s1 = step(follower({ term: 3 }), ELECTION_TIMEOUT, options).server;

  test('PV-4: a majority of pre-votes starts a real election in the next term', () => {
    const afterTwoPreVotes = step(s1, messageFrom(2, preVoteResponse(4, true)), options);
    expect(reportedFacts(afterTwoPreVotes, 'PV-4')).toEqual({ votes: 2, needed: 3 });
    expect(afterTwoPreVotes.server.persistent).toBe(s1.persistent);
    const afterThreePreVotes = step(afterTwoPreVotes.server, messageFrom(3, preVoteResponse(4, true)), options);
    expect(afterThreePreVotes.server.persistent).toMatchObject({ currentTerm: 4, votedFor: 1 });
    expect(afterThreePreVotes.server.volatile.role).toEqual({ name: 'candidate', votes: votesOf({ servers: 5 }) });
    expect(sentMessagesOf(afterThreePreVotes)).toEqual(Array(4).fill(requestVoteRequest(4, 1, emptyLog())));
    // A late pre-vote does not count as a vote.
    expect(step(afterThreePreVotes.server, messageFrom(4, preVoteResponse(4, true)), options).server).toBe(
      afterThreePreVotes.server,
    );
  });

  test('PV-4: a duplicate pre-vote counts once, and a denial from the current term is recorded', () => {
    const afterFirstPreVote = step(s1, messageFrom(2, preVoteResponse(4, true)), options).server;
    expect(step(afterFirstPreVote, messageFrom(2, preVoteResponse(4, true)), options).server).toBe(afterFirstPreVote);
    const afterDenial = step(afterFirstPreVote, messageFrom(3, preVoteResponse(3, false)), options).server;
    expect(afterDenial.volatile.role).toEqual({
      name: 'preCandidate',
      votes: votesOf({ servers: 5, granted: [1, 2], denied: [3] }),
    });
  });

  test('PV-3, TM-3: a pre-vote that was granted for a different term does not count', () => {
    for (const term of [3, 5]) {
      const result = step(s1, messageFrom(2, preVoteResponse(term, true)), options);
      expect(result).toMatchObject({ server: s1, effects: [] });
      expect(reportedRules(result)).toEqual(['TM-3 rejected']);
    }
  });

  test('PV-3, TM-1: a denial from a higher term makes the pre-candidate a follower in that term', () => {
    const { server } = step(s1, messageFrom(2, preVoteResponse(6, false)), options);
    expect(server.persistent).toMatchObject({ currentTerm: 6, votedFor: NOBODY });
    expect(server.volatile.role).toEqual({ name: 'follower' });
  });

  test('PV-5: AppendEntries from the current leader makes a pre-candidate a follower again', () => {
    const result = step(s1, appendEntriesInput({ from: 2, term: 3, leaderLog: '', firstIndex: 1 }), options);
    expect(result.server.volatile).toMatchObject({ role: { name: 'follower', hearsLeader: true }, leaderId: 2 });
    expect(result.server.persistent).toBe(s1.persistent);
    expect(reportedRules(result)).toContain('RO-2');
  });
});

describe('PreVote in a cluster', () => {
  test('PV-1: an isolated server rejoins with its term unchanged, so the leader is not deposed', () => {
    const run = (preVote: boolean) => {
      const cluster = new Cluster({ servers: 3, options: { preVote } });
      cluster.elect(1, { voters: [2] });
      cluster.deliverUntilIdle();
      for (let timeouts = 0; timeouts < 5; timeouts++) {
        cluster.fireElectionTimer(3);
        cluster.removeMessages(() => true);
      }
      const { currentTerm } = cluster.server(3).persistent;
      cluster.fireElectionTimer(3);
      cluster.deliverUntilIdle();
      cluster.sendHeartbeats(1);
      cluster.deliverUntilIdle();
      return [currentTerm, cluster.isLeader(1)];
    };
    expect([run(false), run(true)]).toEqual([
      [6, false],
      [1, true],
    ]);
  });

  test('PV-7: a server stuck in a higher term rejoins by rejecting the leader’s RPCs with that term', () => {
    // S3 increased its term while PreVote was off, and cannot win because the other servers still hear from the leader.
    const strandedCandidate = candidate(options, { id: 3, term: 7 });
    for (const input of [
      appendEntriesInput({ from: 1, term: 2, leaderLog: '1', firstIndex: 2 }),
      installSnapshotInput({ from: 1, term: 2, lastIncludedIndex: 1, lastIncludedTerm: 1 }),
    ]) {
      const [reply] = sentMessagesOf(step(strandedCandidate, input, options));
      expect(reply).toMatchObject({ term: 7 });
      const { persistent, volatile } = step(
        leader(options, { term: 2, log: '1' }),
        messageFrom(3, reply!),
        options,
      ).server;
      expect([persistent.currentTerm, volatile.role.name]).toEqual([7, 'follower']);
    }
  });

  test('PV-4: two simultaneous pre-candidates can both pass PreVote, and the next timeout resolves the split vote', () => {
    const cluster = new Cluster({ servers: 3, options: { preVote: true } });
    cluster.crash(1);
    for (const id of [2, 3]) cluster.fireElectionTimer(id);
    cluster.deliverUntilIdle();
    expect(cluster.allServers.slice(1).map(({ volatile }) => volatile.role.name)).toEqual(['candidate', 'candidate']);
    cluster.fireElectionTimer(2);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(2)).toBe(true);
    expect(cluster.server(2).persistent.currentTerm).toBe(2);
  });
});
