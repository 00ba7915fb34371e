/**
 * Tests CheckQuorum (diss. §6.2) and leader stickiness (§6, diss. §4.2.3).
 *
 * A log is written as the term of each entry: '1 1 2'. Ids such as CQ-1 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, NOBODY, step } from '../index.ts';
import {
  installSnapshotResponse,
  requestVoteResponse,
  appendEntriesSuccess,
  appendEntriesRejection,
} from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import {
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
  setsTimer,
  MIN_ELECTION_TIMEOUT_PASSED,
} from '../testing/servers.ts';

describe('a leader with CheckQuorum', () => {
  const options = { ...defaultOptions(5), noop: false, checkQuorum: true };
  const s1 = leader(options, { term: 3, log: '1 3', matchIndex: { 2: 2 } });
  const afterRepliesFrom = (...others: number[]) =>
    others.reduce(
      (server, id) =>
        step(server, messageFrom(id, appendEntriesSuccess({ term: 3, prevLogIndex: 1, matchIndex: 2 })), options)
          .server,
      s1,
    );

  test('CQ-1: steps down without changing its term if a majority has not replied within an election timeout', () => {
    const result = step(afterRepliesFrom(2), ELECTION_TIMEOUT, options);
    expect(reportedFacts(result, 'CQ-1')).toEqual({ heard: 2, needed: 3 });
    expect(result.server.persistent).toBe(s1.persistent);
    expect(result.server.volatile).toMatchObject({ role: { name: 'follower' }, leaderId: NOBODY });
    expect(effectsOf(result, 'clearTimer')).toEqual([{ type: 'clearTimer', timer: 'heartbeat' }]);
    expect(setsTimer(result, 'election')).toBe(true);
    // After stepping down, the server starts an election on its next timeout.
    expect(step(result.server, ELECTION_TIMEOUT, options).server.persistent.currentTerm).toBe(4);
  });

  test('CQ-1: after stepping down, tells waiting clients that the outcome is unknown and gives new clients no leader hint', () => {
    const withPendingRequest = step(s1, { type: 'clientRequest', request: 7, command: {} }, options).server;
    const afterStepDown = step(withPendingRequest, ELECTION_TIMEOUT, options);
    expect(effectsOf(afterStepDown, 'answer')).toMatchObject([{ request: 7, answer: { status: 'unknown' } }]);
    const nextRequestResult = step(afterStepDown.server, { type: 'clientRequest', request: 8, command: {} }, options);
    expect(effectsOf(nextRequestResult, 'answer')).toMatchObject([
      { answer: { status: 'notLeader', leaderId: NOBODY } },
    ]);
    // Followers may still store the entry, but the former leader ignores their replies.
    const lateReplyResult = step(
      afterStepDown.server,
      messageFrom(2, appendEntriesSuccess({ term: 3, prevLogIndex: 2, matchIndex: 3 })),
      options,
    );
    expect(lateReplyResult).toMatchObject({ server: afterStepDown.server, effects: [] });
  });

  test('CQ-1: remains leader if a majority has replied, and checks again after another election timeout', () => {
    const result = step(afterRepliesFrom(2, 3), ELECTION_TIMEOUT, options);
    expect(reportedFacts(result, 'CQ-1')).toEqual({ heard: 3, needed: 3 });
    expect(result.server.volatile.role.name).toBe('leader');
    expect(result.effects).toEqual([{ type: 'setTimer', timer: 'election' }]);
  });

  test('CQ-2: starts a new count after each check', () => {
    const leaderAfterCheck = step(afterRepliesFrom(2, 3), ELECTION_TIMEOUT, options).server;
    expect(reportedFacts(step(leaderAfterCheck, ELECTION_TIMEOUT, options), 'CQ-1')).toEqual({ heard: 1, needed: 3 });
  });

  test('CQ-2: counts each follower once for any AppendEntries or InstallSnapshot reply in its term, even a rejection', () => {
    const answers = [
      messageFrom(2, appendEntriesRejection({ term: 3, prevLogIndex: 2 }, { conflictTerm: 1, conflictIndex: 1 })),
      messageFrom(2, appendEntriesSuccess({ term: 3, prevLogIndex: 0, matchIndex: 1 })),
      // The last two arguments are the length received so far, and whether the snapshot was installed.
      messageFrom(3, installSnapshotResponse(3, { lastIncludedIndex: 1, offset: 0 }, { received: 0 })),
      messageFrom(4, appendEntriesSuccess({ term: 2, prevLogIndex: 0, matchIndex: 1 })),
      messageFrom(5, requestVoteResponse(3, true)),
    ];
    const server = answers.reduce((before, answer) => step(before, answer, options).server, s1);
    expect(reportedFacts(step(server, ELECTION_TIMEOUT, options), 'CQ-1')).toEqual({ heard: 3, needed: 3 });
  });

  test('CQ-1: passes the check if it is the only server', () => {
    const singleServer = { ...defaultOptions(1), checkQuorum: true };
    expect(step(leader(singleServer), ELECTION_TIMEOUT, singleServer).server.volatile.role.name).toBe('leader');
  });

  test('CQ-1: starts its election timer when elected, unlike a leader without CheckQuorum', () => {
    const electionResult = (checkQuorum: boolean) => {
      const leaderOptions = { ...defaultOptions(3), checkQuorum };
      return step(candidate(leaderOptions), messageFrom(2, requestVoteResponse(1, true)), leaderOptions);
    };
    expect([electionResult(true), electionResult(false)].map((result) => setsTimer(result, 'election'))).toEqual([
      true,
      false,
    ]);
    expect(effectsOf(electionResult(false), 'clearTimer')).toEqual([{ type: 'clearTimer', timer: 'election' }]);
  });
});

describe('a server with leader stickiness', () => {
  const options = { ...defaultOptions(5), noop: false, stickiness: true };
  const s2 = follower({ id: 2, term: 3, leaderId: 3, hearsLeader: true });

  test('CQ-3: ignores vote requests and their terms while it hears from a leader', () => {
    // The arguments are the candidate, its term and its log.
    for (const input of [
      requestVoteInput({ from: 1, term: 4 }),
      requestVoteInput({ from: 1, term: 3 }),
      requestVoteInput({ from: 1, term: 9, log: '1 1' }),
      preVoteInput({ from: 1, term: 4 }),
    ]) {
      const result = step(s2, input, options);
      expect(result).toMatchObject({ server: s2, effects: [] });
      expect(reportedRules(result)).toEqual(['CQ-3 rejected']);
    }
  });

  test('CQ-3, TM-2: still rejects a candidate from an earlier term with its current term', () => {
    expect(sentMessagesOf(step(s2, requestVoteInput({ from: 1, term: 2 }), options))).toEqual([
      requestVoteResponse(3, false),
    ]);
  });

  test('CQ-3: votes again once it has not heard from the leader for the minimum election timeout', () => {
    const afterSilence = step(s2, MIN_ELECTION_TIMEOUT_PASSED, options);
    expect(reportedRules(afterSilence)).toEqual(['CQ-3']);
    expect(afterSilence.server.volatile.leaderId).toBe(3);
    expect(sentMessagesOf(step(afterSilence.server, requestVoteInput({ from: 1, term: 4 }), options))).toEqual([
      requestVoteResponse(4, true),
    ]);
    // A second timeout has no effect.
    expect(step(afterSilence.server, MIN_ELECTION_TIMEOUT_PASSED, options)).toMatchObject({
      server: afterSilence.server,
      reports: [],
    });
  });

  test('CQ-3: ignores candidates from the first AppendEntries on, until its term changes or it restarts', () => {
    const afterHeartbeat = step(
      follower({ id: 2, term: 3 }),
      appendEntriesInput({ from: 3, term: 3, leaderLog: '', firstIndex: 1 }),
      options,
    );
    expect(setsTimer(afterHeartbeat, 'minElection')).toBe(true);
    expect(sentMessagesOf(step(afterHeartbeat.server, requestVoteInput({ from: 1, term: 4 }), options))).toEqual([]);
    const serverInNewTerm = step(afterHeartbeat.server, messageFrom(4, requestVoteResponse(4, false)), options).server;
    const restartedServer = step(afterHeartbeat.server, { type: 'restart' }, options).server;
    for (const server of [serverInNewTerm, restartedServer])
      expect(sentMessagesOf(step(server, requestVoteInput({ from: 1, term: 5 }), options))).toHaveLength(1);
  });

  test('CQ-3: ignores candidates as the leader too, but not after it starts its own election', () => {
    const s1 = leader(options, { term: 3 });
    expect(step(s1, requestVoteInput({ from: 2, term: 4 }), options)).toMatchObject({ server: s1, effects: [] });
    const campaigningServer = step(s2, ELECTION_TIMEOUT, options).server;
    expect(sentMessagesOf(step(campaigningServer, requestVoteInput({ from: 1, term: 5 }), options))).toEqual([
      requestVoteResponse(5, true),
    ]);
  });

  test('CQ-3: is not deposed as leader by a returning server’s RequestVote, only by its reply to a heartbeat', () => {
    const cluster = new Cluster({ servers: 3, options: { stickiness: true, checkQuorum: true } });
    cluster.elect(1, { voters: [2] });
    cluster.deliverUntilIdle();
    for (let timeouts = 0; timeouts < 3; timeouts++) cluster.fireElectionTimer(3);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(1)).toBe(true);
    cluster.sendHeartbeats(1);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(1)).toBe(false);
    expect(cluster.server(1).persistent.currentTerm).toBe(4);
  });
});

test('CQ-4: with PreVote or stickiness, a leader that receives no messages blocks elections unless CheckQuorum is on', () => {
  const run = (option: 'preVote' | 'stickiness', checkQuorum: boolean) => {
    const cluster = new Cluster({ servers: 3, options: { [option]: true, checkQuorum } });
    cluster.elect(1, { voters: [2] });
    for (let timeouts = 0; timeouts < 2; timeouts++) {
      cluster.sendHeartbeats(1);
      for (const id of [2, 3]) cluster.deliver(1, id);
      cluster.removeMessages((sent) => sent.to === 1);
      cluster.fireElectionTimer(1);
      // A leader that has stepped down sends no more heartbeats.
      if (!cluster.isLeader(1)) for (const id of [2, 3]) cluster.passMinElectionTimeout(id);
    }
    cluster.fireElectionTimer(2);
    cluster.exchangeMessages(2, 3);
    return cluster.isLeader(2);
  };
  for (const option of ['preVote', 'stickiness'] as const) {
    expect([run(option, false), run(option, true)]).toEqual([false, true]);
  }
});
