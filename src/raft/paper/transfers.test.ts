/**
 * Tests leadership transfer (diss. §3.10). Where the dissertation leaves a case open, the behavior follows etcd.
 *
 * A log is written as the term of each entry: '1 1 2'. '[3:1]' is a snapshot through index 3 with term 1. Ids such as
 * LT-3 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, type Input, NOBODY, step } from '../index.ts';
import { requestVoteResponse, timeoutNowRequest, appendEntriesSuccess } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import {
  requestVoteInput,
  candidate,
  effectsOf,
  ELECTION_TIMEOUT,
  reportedFacts,
  reportedRules,
  follower,
  messageFrom,
  HEARTBEAT_TIMEOUT,
  leader,
  sentMessagesOf,
  setsTimer,
} from '../testing/servers.ts';

const options = { ...defaultOptions(3), noop: false };
const transfer = (to: number): Input => ({ type: 'transfer', to });
const write: Input = { type: 'clientRequest', request: 7, command: {} };
const TIMEOUT_NOW = timeoutNowRequest(3);

describe('the leader', () => {
  // S2 is up to date, and S3 is missing one entry.
  const s1 = leader(options, { term: 3, log: '1 3', commitIndex: 2, matchIndex: { 2: 2, 3: 1 } });

  test('LT-3: sends TimeoutNow immediately if the target is up to date', () => {
    const result = step(s1, transfer(2), options);
    expect(effectsOf(result, 'send')).toEqual([{ type: 'send', to: 2, message: TIMEOUT_NOW, after: 0 }]);
    expect(reportedRules(result)).toEqual(['LT-1', 'LT-2', 'LT-3']);
    expect(setsTimer(result, 'election')).toBe(true);
  });

  test('LT-2: sends a lagging target its missing entries, and TimeoutNow after they are acknowledged', () => {
    const result = step(s1, transfer(3), options);
    expect(sentMessagesOf(result)).toMatchObject([{ type: 'AppendEntriesRequest', entries: [{ index: 2 }] }]);
    const afterAck = step(
      result.server,
      messageFrom(3, appendEntriesSuccess({ term: 3, prevLogIndex: 1, matchIndex: 2 })),
      options,
    );
    expect(sentMessagesOf(afterAck)).toEqual([TIMEOUT_NOW]);
  });

  test('LT-2, SN-3: sends the target a snapshot if the missing entries have been compacted', () => {
    const cluster = new Cluster({ servers: 3 });
    cluster.elect(1, { voters: [2] });
    for (let i = 0; i < 3; i++) cluster.sendWrite(1);
    cluster.exchangeMessages(1, 2);
    cluster.removeMessages(() => true);
    cluster.compact(1, 2);
    cluster.transferLeadership(1, 3);
    expect(cluster.messagesInFlight).toMatchObject([{ to: 3, message: { type: 'InstallSnapshotRequest' } }]);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(3)).toBe(true);
    expect(cluster.logTerms(3)).toBe('[2:1] 1');
  });

  test('LT-3: resends TimeoutNow after each reply from the target, in case it was lost', () => {
    const { server } = step(s1, transfer(2), options);
    const reply = messageFrom(2, appendEntriesSuccess({ term: 3, prevLogIndex: 2, matchIndex: 2 }));
    for (let times = 0; times < 2; times++) expect(sentMessagesOf(step(server, reply, options))).toEqual([TIMEOUT_NOW]);
    // S3 is now up to date too, but only the target gets TimeoutNow.
    expect(
      sentMessagesOf(
        step(server, messageFrom(3, appendEntriesSuccess({ term: 3, prevLogIndex: 1, matchIndex: 2 })), options),
      ),
    ).toEqual([]);
  });

  test('LT-1: rejects client commands but keeps sending heartbeats', () => {
    const { server } = step(s1, transfer(3), options);
    const result = step(server, write, options);
    expect(result.server).toBe(server);
    expect(effectsOf(result, 'answer')).toMatchObject([{ answer: { status: 'notLeader', leaderId: NOBODY } }]);
    expect(reportedFacts(result, 'LT-1')).toEqual({ transferee: 3 });
    expect(effectsOf(step(server, HEARTBEAT_TIMEOUT, options), 'send').map(({ to }) => to)).toEqual([2, 3]);
  });

  test('LT-4: aborts the transfer after an election timeout and accepts commands again', () => {
    const { server } = step(s1, transfer(3), options);
    const result = step(server, ELECTION_TIMEOUT, options);
    expect(reportedFacts(result, 'LT-4')).toEqual({ transferee: 3 });
    expect(result.server).toEqual(s1);
    expect(effectsOf(step(result.server, write, options), 'answer')).toEqual([]);
  });

  test('LT-4, CQ-1: runs the quorum check immediately after aborting the transfer', () => {
    const checkQuorumOptions = { ...options, checkQuorum: true };
    const { server } = step(s1, transfer(3), checkQuorumOptions);
    const result = step(server, ELECTION_TIMEOUT, checkQuorumOptions);
    expect(reportedRules(result)).toEqual(['LT-4', 'CQ-1 rejected']);
    expect(result.server.volatile.role.name).toBe('follower');
  });

  test('LT-1: does not extend the deadline when asked for the same target again', () => {
    const { server } = step(s1, transfer(3), options);
    expect(step(server, transfer(3), options)).toMatchObject({ server, effects: [] });
  });

  test('LT-1, LT-4: switches to a new target on request, and cancels the transfer if it is the new target itself', () => {
    const { server } = step(s1, transfer(3), options);
    const switchResult = step(server, transfer(2), options);
    expect(sentMessagesOf(switchResult)).toEqual([TIMEOUT_NOW]);
    expect(setsTimer(switchResult, 'election')).toBe(true);
    const cancelResult = step(server, transfer(1), options);
    expect(cancelResult.server).toEqual(s1);
    expect(reportedRules(cancelResult)).toEqual(['LT-4', 'LT-1 rejected']);
  });

  test('LT-1: rejects a transfer to itself or a non-member, and other roles reject every transfer', () => {
    for (const to of [1, 4, 0]) expect(step(s1, transfer(to), options)).toMatchObject({ server: s1, effects: [] });
    for (const nonLeader of [follower({ leaderId: 2 }), candidate(options)]) {
      const result = step(nonLeader, transfer(2), options);
      expect(result).toMatchObject({ server: nonLeader, effects: [] });
      expect(reportedRules(result)).toEqual(['LT-1 rejected']);
    }
  });
});

describe('the transfer target', () => {
  const s2 = follower({ id: 2, term: 3, log: '1 3', leaderId: 1, hearsLeader: true });

  test('LT-3, PV-6: starts an election immediately, skips PreVote and sets the transfer flag', () => {
    for (const preVote of [false, true]) {
      const result = step(s2, messageFrom(1, TIMEOUT_NOW), { ...options, preVote });
      expect(result.server.persistent).toMatchObject({ currentTerm: 4, votedFor: 2 });
      expect(sentMessagesOf(result)).toMatchObject(
        Array(2).fill({ type: 'RequestVoteRequest', term: 4, lastLogIndex: 2, transfer: true }),
      );
    }
  });

  test('LT-3: ignores a duplicate or late TimeoutNow from an earlier term', () => {
    const { server } = step(s2, messageFrom(1, TIMEOUT_NOW), options);
    expect(step(server, messageFrom(1, TIMEOUT_NOW), options)).toMatchObject({ server, effects: [] });
    const followerInLaterTerm = follower({ id: 2, term: 5, leaderId: 3 });
    expect(step(followerInLaterTerm, messageFrom(1, TIMEOUT_NOW), options)).toMatchObject({
      server: followerInLaterTerm,
      effects: [],
    });
  });

  test('LT-3: ignores TimeoutNow unless it is a follower', () => {
    const preCandidate = step(s2, ELECTION_TIMEOUT, { ...options, preVote: true }).server;
    for (const server of [candidate(options, { id: 2, term: 3 }), leader(options, { id: 2, term: 3 }), preCandidate]) {
      const result = step(server, messageFrom(1, TIMEOUT_NOW), options);
      expect(result).toMatchObject({ server, effects: [] });
      expect(reportedFacts(result, 'LT-3')).toEqual({ term: 3, currentTerm: 3 });
    }
  });

  test('LT-3: does not set the transfer flag in later elections', () => {
    const { server } = step(s2, messageFrom(1, TIMEOUT_NOW), options);
    const [request] = sentMessagesOf(step(server, ELECTION_TIMEOUT, options));
    expect(request).not.toHaveProperty('transfer');
  });
});

describe('a transfer in a cluster', () => {
  const extensions = { preVote: true, checkQuorum: true, stickiness: true };

  test('LT-3, CQ-3: the target wins despite leader stickiness', () => {
    const cluster = new Cluster({ servers: 3, options: extensions });
    cluster.elect(1, { voters: [2] });
    cluster.deliverUntilIdle();
    cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    cluster.transferLeadership(1, 2);
    cluster.deliverUntilIdle();
    expect([1, 2].map((id) => cluster.isLeader(id))).toEqual([false, true]);
    expect(cluster.server(2).persistent.currentTerm).toBe(2);
    const request = cluster.sendWrite(2);
    cluster.deliverUntilIdle();
    expect(cluster.clientResponses.get(request)).toMatchObject({ status: 'applied' });
  });

  test('LT-4: the leader accepts commands again if the target is down', () => {
    const cluster = new Cluster({ servers: 3 });
    cluster.elect(1, { voters: [2] });
    cluster.deliverUntilIdle();
    cluster.crash(3);
    cluster.transferLeadership(1, 3);
    const rejectedRequest = cluster.sendWrite(1);
    cluster.fireElectionTimer(1);
    const acceptedRequest = cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    expect([rejectedRequest, acceptedRequest].map((id) => cluster.clientResponses.get(id)?.status)).toEqual([
      'notLeader',
      'applied',
    ]);
  });

  test('LT-1, TM-1: a higher term deposes a leader during a transfer', () => {
    const s1 = leader(options, { term: 3, matchIndex: { 2: 0 } });
    const { server } = step(s1, transfer(3), options);
    const result = step(server, requestVoteInput({ from: 2, term: 4 }), options);
    expect(sentMessagesOf(result)).toEqual([requestVoteResponse(4, true)]);
    expect(result.server.volatile.role).toEqual({ name: 'follower' });
  });
});
