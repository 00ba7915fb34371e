/**
 * Tests each statement in §5.1 of the paper, "Raft basics".
 *
 * A log is written as the term of each entry: '1 1 2'. Ids such as EL-3 name rules in `../catalog`.
 */
import {
  heartbeatRequest,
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
  appendEntriesInput,
  setsTimer,
} from '../testing/servers.ts';
import { describe, expect, test } from 'vitest';
import { defaultOptions, majorityOf, type Message, NOBODY, step } from '../index.ts';
import {
  requestVoteRequest,
  requestVoteResponse,
  appendEntriesRejection,
  appendEntriesSuccess,
} from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { emptyLog } from '../core/log.ts';

const options = defaultOptions(5);

/** Returns each request and reply of Figure 2 with the given term, as S2 would send it. */
const messages = (term: number): Message[] => [
  requestVoteRequest(term, 2, emptyLog()),
  requestVoteResponse(term, false),
  heartbeatRequest({ term, leaderId: 2 }),
  appendEntriesRejection({ term, prevLogIndex: 0 }),
];

describe('servers and roles', () => {
  test('EL-3: a majority is more than half of the servers, so five servers tolerate two failures', () => {
    expect([1, 2, 3, 4, 5, 6, 7].map((n) => majorityOf(defaultOptions(n).voters))).toEqual([1, 2, 2, 3, 3, 4, 4]);
  });

  test('RO-3: a server goes from follower to candidate to leader, with exactly one role at a time', () => {
    const cluster = new Cluster({ servers: 3 });
    const roles = [cluster.server(1).volatile.role.name];
    cluster.fireElectionTimer(1);
    roles.push(cluster.server(1).volatile.role.name);
    cluster.deliverUntilIdle();
    roles.push(cluster.server(1).volatile.role.name);
    expect(roles).toEqual(['follower', 'candidate', 'leader']);
  });

  test('RO-3: a leader remains leader after an election timeout or any message from its own term', () => {
    const s1 = leader(options, { term: 3 });
    expect(step(s1, ELECTION_TIMEOUT, options)).toMatchObject({ server: s1, effects: [] });
    for (const message of messages(3)) {
      expect(step(s1, messageFrom(2, message), options).server.volatile.role.name).toBe('leader');
    }
  });

  test('RO-1: a follower sends no requests and only responds to them', () => {
    const s1 = follower();
    expect(step(s1, HEARTBEAT_TIMEOUT, options)).toMatchObject({ server: s1, effects: [] });
    expect(sentMessagesOf(step(s1, requestVoteInput({ from: 2, term: 1 }), options)).map((m) => m.type)).toEqual([
      'RequestVoteResponse',
    ]);
    expect(
      sentMessagesOf(step(s1, appendEntriesInput({ from: 2, term: 1, leaderLog: '', firstIndex: 1 }), options)).map(
        (m) => m.type,
      ),
    ).toEqual(['AppendEntriesResponse']);
  });

  test('LR-1, AE-9: a follower redirects a client to the leader', () => {
    const { effects, ...rest } = step(
      follower({ leaderId: 4 }),
      { type: 'clientRequest', request: 7, command: {} },
      options,
    );
    // `after` is the disk write that the response must wait for, or 0 for none.
    expect(effects).toEqual([{ type: 'answer', request: 7, answer: { status: 'notLeader', leaderId: 4 }, after: 0 }]);
    expect(reportedRules({ effects, ...rest })).toEqual(['LR-1 rejected', 'AE-9']);
  });

  test('AE-9: the leaderId in AppendEntries affects only the leader hint', () => {
    const stepWithLeaderId = (leaderId: number) => {
      const message = heartbeatRequest({ term: 1, leaderId });
      const { server, effects } = step(follower(), messageFrom(2, message), options);
      expect(server.volatile.leaderId).toBe(leaderId);
      return { effects, persistent: server.persistent, volatile: { ...server.volatile, leaderId: NOBODY } };
    };
    expect(stepWithLeaderId(3)).toEqual(stepWithLeaderId(2));
  });
});

describe('terms', () => {
  test('EL-1: each election increments the term by one', () => {
    let server = follower({ term: 0 });
    for (const term of [1, 2, 3]) {
      server = step(server, ELECTION_TIMEOUT, options).server;
      expect(server.persistent.currentTerm).toBe(term);
    }
  });

  test('TM-4: a term can end without a leader, and the next term can still elect one', () => {
    const cluster = new Cluster({ servers: 4 });
    cluster.fireElectionTimer(1);
    cluster.fireElectionTimer(3);
    cluster.deliver(1, 2);
    cluster.deliver(3, 4);
    cluster.deliverUntilIdle();
    expect(cluster.allServers.map((server) => server.persistent.currentTerm)).toEqual([1, 1, 1, 1]);
    expect(cluster.allServers.some((server) => cluster.isLeader(server.id))).toBe(false);
    cluster.fireElectionTimer(1);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(1)).toBe(true);
    expect(cluster.server(1).persistent.currentTerm).toBe(2);
  });

  test('TM-4: a much higher term is handled like the next term', () => {
    const voteIn = (term: number) => step(follower({ term: 1 }), requestVoteInput({ from: 2, term }), options).server;
    const { persistent, volatile } = voteIn(100);
    expect(persistent).toEqual({ ...voteIn(2).persistent, currentTerm: 100 });
    expect(volatile.role).toEqual(voteIn(2).volatile.role);
  });

  test('PS-2: votedFor is cleared only when the term increases', () => {
    const followerThatVoted = follower({ term: 3, votedFor: 4 });
    const votedFor = (term: number) =>
      messages(term).map(
        (message) => step(followerThatVoted, messageFrom(2, message), options).server.persistent.votedFor,
      );
    expect(votedFor(2)).toEqual([4, 4, 4, 4]);
    expect(votedFor(3)).toEqual([4, 4, 4, 4]);
    // The first message is a RequestVote from S2, which gets the vote in the new term.
    expect(votedFor(4)).toEqual([2, NOBODY, NOBODY, NOBODY]);
    expect(step(followerThatVoted, { type: 'restart' }, options).server.persistent.votedFor).toBe(4);
  });

  test('PS-1: a message from an earlier term does not decrease currentTerm', () => {
    for (const server of [follower({ term: 5 }), candidate(options, { term: 5 }), leader(options, { term: 5 })]) {
      for (const message of messages(4)) {
        expect(step(server, messageFrom(2, message), options).server.persistent.currentTerm).toBe(5);
      }
    }
  });

  test('TM-2: every request and reply carries the sender’s term', () => {
    const cluster = new Cluster({ servers: 3, term: 6 });
    cluster.elect(1, { voters: [2] });
    cluster.sendWrite(1);
    while (cluster.messagesInFlight.length > 0) {
      for (const sent of cluster.messagesInFlight) expect(sent.message.term).toBe(7);
      cluster.deliverMessages(cluster.removeMessages(() => true));
    }
  });

  test('TM-1: a server adopts a higher term from a request or a reply', () => {
    for (const message of messages(9)) {
      const { server } = step(follower({ term: 3, votedFor: 4 }), messageFrom(2, message), options);
      expect(server.persistent.currentTerm).toBe(9);
      expect(server.persistent.votedFor).not.toBe(4);
    }
  });

  test('TM-1: a candidate or leader that sees a higher term immediately becomes a follower', () => {
    for (const server of [candidate(options, { term: 3 }), leader(options, { term: 3 })]) {
      for (const message of messages(4)) {
        const result = step(server, messageFrom(2, message), options);
        expect(result.server.volatile.role.name).toBe('follower');
        expect(reportedRules(result)).toContain('TM-1');
      }
    }
  });

  test('TM-1: a leader that steps down starts its election timer, and a candidate’s timer keeps running', () => {
    const denial = messageFrom(2, requestVoteResponse(4, false));
    expect(setsTimer(step(leader(options, { term: 3 }), denial, options), 'election')).toBe(true);
    expect(effectsOf(step(leader(options, { term: 3 }), denial, options), 'clearTimer')).toHaveLength(1);
    expect(setsTimer(step(candidate(options, { term: 3 }), denial, options), 'election')).toBe(false);
  });

  test('RV-1, TM-2: RequestVote from an earlier term is denied with the current term', () => {
    const result = step(follower({ term: 5 }), requestVoteInput({ from: 2, term: 4, log: '1 1 1' }), options);
    expect(sentMessagesOf(result)).toEqual([requestVoteResponse(5, false)]);
    expect(reportedFacts(result, 'RV-1')).toEqual({ term: 4, currentTerm: 5 });
  });

  test('AE-1, TM-2: AppendEntries from an earlier term is rejected with the current term and no conflict hint', () => {
    const result = step(
      follower({ term: 5, log: '1' }),
      appendEntriesInput({ from: 2, term: 4, leaderLog: '1 1 4', firstIndex: 3 }),
      options,
    );
    expect(sentMessagesOf(result)).toEqual([appendEntriesRejection({ term: 5, prevLogIndex: 2, oldTerm: true })]);
    expect(reportedFacts(result, 'AE-1')).toEqual({ term: 4, currentTerm: 5 });
  });

  test('TM-3: a reply from an earlier term is ignored', () => {
    const s1 = leader(options, { term: 5 });
    for (const message of [
      requestVoteResponse(4, true),
      appendEntriesSuccess({ term: 4, prevLogIndex: 0, matchIndex: 3 }),
    ]) {
      const result = step(s1, messageFrom(2, message), options);
      expect(result.server).toBe(s1);
      expect(reportedFacts(result, 'TM-3')).toEqual({ term: 4, currentTerm: 5 });
    }
  });

  test('TM-3: a vote that arrives after the candidate has won is ignored', () => {
    const s1 = leader(options, { term: 5 });
    const result = step(s1, messageFrom(5, requestVoteResponse(5, true)), options);
    expect(result.server).toBe(s1);
    expect(reportedRules(result)).toEqual(['TM-3 rejected']);
  });

  test('EL-8: a server forgets the leader when its term changes', () => {
    const s1 = follower({ term: 3, leaderId: 2 });
    for (const input of [ELECTION_TIMEOUT, requestVoteInput({ from: 3, term: 4 })]) {
      const result = step(s1, input, options);
      expect(result.server.volatile.leaderId).toBe(NOBODY);
      expect(reportedRules(result)).toContain('EL-8');
    }
  });
});
