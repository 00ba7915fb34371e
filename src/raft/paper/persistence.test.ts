/**
 * Tests what must be on disk before a server sends or counts it, and what a crash loses (Figure 2, diss. §3.8).
 *
 * A log is written as the term of each entry: '1 1 2'. Per-server arrays are indexed by server id, so slot 0 is unused.
 * Ids such as PS-1 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, step } from '../index.ts';
import { requestVoteResponse, appendEntriesSuccess } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import {
  votesOf,
  requestVoteInput,
  effectsOf,
  ELECTION_TIMEOUT,
  reportedRules,
  follower,
  messageFrom,
  leader,
  sentMessagesOf,
  appendEntriesInput,
} from '../testing/servers.ts';

const options = { ...defaultOptions(3), noop: false };
/** Returns the id of the disk write that each sent message waits for, or 0 if it waits for none. */
const awaitedWrites = (result: ReturnType<typeof step>) => effectsOf(result, 'send').map((sent) => sent.after);

describe('persisting before sending', () => {
  test('PS-1: RequestVote waits until the candidate’s new term and own vote are on disk', () => {
    const result = step(follower(), ELECTION_TIMEOUT, options);
    expect(result.effects[0]).toMatchObject({ type: 'persist', write: 1, persistent: { currentTerm: 2, votedFor: 1 } });
    expect(awaitedWrites(result)).toEqual([1, 1]);
    expect(reportedRules(result)).toContain('PS-1');
  });

  test('RV-4: a granted vote waits until votedFor is on disk', () => {
    const result = step(follower(), requestVoteInput({ from: 2, term: 1 }), options);
    expect(result.effects[0]).toMatchObject({ type: 'persist', write: 1, persistent: { votedFor: 2 } });
    expect(awaitedWrites(result)).toEqual([1]);
    expect(reportedRules(result)).toContain('RV-4');
  });

  test('PS-1: a denied vote waits too if it carries a term that is not on disk yet', () => {
    const result = step(follower({ log: '1' }), requestVoteInput({ from: 2, term: 4 }), options);
    expect(sentMessagesOf(result)).toEqual([requestVoteResponse(4, false)]);
    expect(awaitedWrites(result)).toEqual([1]);
  });

  test('PS-3: an acknowledgment waits until the entries are on disk', () => {
    const result = step(follower(), appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1', firstIndex: 1 }), options);
    expect(result.effects.map((effect) => effect.type)).toEqual(['persist', 'setTimer', 'send']);
    expect(result.effects[0]).toMatchObject({ write: 1, lastIndex: 2 });
    expect(awaitedWrites(result)).toEqual([1]);
    expect(reportedRules(result)).toContain('PS-3');
  });

  test('PS-3: the reply to a heartbeat also waits for earlier entries to reach the disk', () => {
    const first = step(follower(), appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1', firstIndex: 1 }), options);
    expect(
      awaitedWrites(
        step(first.server, appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1', firstIndex: 3 }), options),
      ),
    ).toEqual([1]);
    const { server } = step(first.server, { type: 'written', write: 1, lastIndex: 2 }, options);
    expect(
      awaitedWrites(step(server, appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1', firstIndex: 3 }), options)),
    ).toEqual([0]);
  });

  test('PS-1: a rejection for a log mismatch does not wait for log writes', () => {
    const afterAppend = step(
      follower(),
      appendEntriesInput({ from: 2, term: 1, leaderLog: '1', firstIndex: 1 }),
      options,
    );
    expect(
      awaitedWrites(
        step(afterAppend.server, appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1 1', firstIndex: 3 }), options),
      ),
    ).toEqual([0]);
  });

  test('PS-3: a leader sends entries before its own disk has them', () => {
    const s1 = leader(options, { term: 2, log: '1', matchIndex: { 2: 1, 3: 1 } });
    const result = step(s1, { type: 'clientRequest', request: 1, command: {} }, options);
    expect(effectsOf(result, 'persist')).toMatchObject([{ write: 1, lastIndex: 2 }]);
    expect(awaitedWrites(result)).toEqual([0, 0]);
  });

  test('PS-1: all changes in one step go into a single write', () => {
    const result = step(
      follower({ term: 1 }),
      appendEntriesInput({ from: 2, term: 5, leaderLog: '1 1', firstIndex: 1 }),
      options,
    );
    expect(effectsOf(result, 'persist')).toHaveLength(1);
    // These are write ids: the last one issued, the last one completed, and those that contain the term and the log.
    expect(result.server.volatile.writes).toEqual({ issued: 1, written: 0, term: 1, log: 1 });
  });
});

describe('persisting before counting', () => {
  test('PS-2: a candidate counts its own vote only once it is on disk', () => {
    const cluster = new Cluster({ servers: 3, slowDisks: true });
    cluster.fireElectionTimer(1);
    expect(cluster.server(1).volatile.role).toEqual({ name: 'candidate', votes: votesOf({ servers: 3 }) });
    expect(cluster.messagesInFlight).toEqual([]);
    cluster.flushDisk(1);
    expect(cluster.server(1).volatile.role).toEqual({
      name: 'candidate',
      votes: votesOf({ servers: 3, granted: [1] }),
    });
    expect(cluster.messagesInFlight).toHaveLength(2);
  });

  test('PS-2: the write for an earlier election does not count as the vote in the current one', () => {
    const first = step(follower(), ELECTION_TIMEOUT, options).server;
    const second = step(first, ELECTION_TIMEOUT, options).server;
    const result = step(second, { type: 'written', write: 1, lastIndex: 0 }, options);
    expect(result.server.volatile.role).toEqual({ name: 'candidate', votes: votesOf({ servers: 3 }) });
  });

  test('PS-3: a leader counts its own replica only once it is on disk', () => {
    const s1 = leader(options, { term: 2, log: '2', commitIndex: 1, matchIndex: { 2: 1 } });
    const leaderAfterRequest = step(s1, { type: 'clientRequest', request: 1, command: {} }, options).server;
    const afterAck = step(
      leaderAfterRequest,
      messageFrom(2, appendEntriesSuccess({ term: 2, prevLogIndex: 1, matchIndex: 2 })),
      options,
    );
    expect(afterAck.server.volatile.commitIndex).toBe(1);
    const result = step(afterAck.server, { type: 'written', write: 1, lastIndex: 2 }, options);
    expect(result.server.volatile.commitIndex).toBe(2);
    expect(reportedRules(result)).toEqual(['PS-3', 'CM-1', 'AP-1', 'LR-2']);
  });

  test('PS-3: a leader can commit before its own disk write if a majority of other servers stores the entry', () => {
    const s1 = leader(options, { term: 2, log: '2', commitIndex: 1, matchIndex: { 2: 1, 3: 1 } });
    let { server } = step(s1, { type: 'clientRequest', request: 1, command: {} }, options);
    for (const id of [2, 3])
      server = step(
        server,
        messageFrom(id, appendEntriesSuccess({ term: 2, prevLogIndex: 1, matchIndex: 2 })),
        options,
      ).server;
    expect(server.volatile).toMatchObject({ commitIndex: 2, writes: { written: 0 } });
  });

  test('a duplicate write completion changes nothing', () => {
    const { server } = step(follower(), requestVoteInput({ from: 2, term: 1 }), options);
    const afterCompletion = step(server, { type: 'written', write: 1, lastIndex: 0 }, options).server;
    expect(step(afterCompletion, { type: 'written', write: 1, lastIndex: 0 }, options).server).toBe(afterCompletion);
  });
});

describe('a crash', () => {
  test('PS-4: loses the role, commitIndex, lastApplied and leaderId, but keeps currentTerm, votedFor and the log', () => {
    const s1 = leader(options, { term: 3, log: '1 3', commitIndex: 2 });
    const result = step(s1, { type: 'restart' }, options);
    expect(result.server.persistent).toBe(s1.persistent);
    expect(result.server.volatile).toEqual({
      commitIndex: 0,
      lastApplied: 0,
      leaderId: 0,
      role: { name: 'follower' },
      writes: s1.volatile.writes,
    });
    expect(reportedRules(result)).toEqual(['PS-4', 'RO-1']);
  });

  test('PS-3: makes the server ignore completions of writes from before the crash', () => {
    const { server } = step(follower(), requestVoteInput({ from: 2, term: 1 }), options);
    const restartedServer = step({ ...server, persistent: follower().persistent }, { type: 'restart' }, options).server;
    expect(step(restartedServer, { type: 'written', write: 1, lastIndex: 0 }, options).server).toBe(restartedServer);
    expect(awaitedWrites(step(restartedServer, requestVoteInput({ from: 2, term: 1 }), options))).toEqual([2]);
  });

  test('PS-2, PS-6: does not let a server vote for a second candidate in the same term', () => {
    const cluster = new Cluster({ servers: 3 });
    cluster.fireElectionTimer(1);
    cluster.deliver(1, 2);
    cluster.crash(2);
    cluster.restart(2);
    cluster.fireElectionTimer(3);
    cluster.removeMessages((sent) => sent.to === 1);
    cluster.exchangeMessages(3, 2);
    expect(cluster.isLeader(3)).toBe(false);
    expect(cluster.server(2).persistent).toMatchObject({ currentTerm: 1, votedFor: 1 });
  });

  test('PS-3: loses unfinished writes and the messages that were waiting for them', () => {
    const cluster = new Cluster({ servers: 3, slowDisks: true });
    cluster.fireElectionTimer(1);
    cluster.crash(1);
    cluster.restart(1);
    cluster.flushDisk(1);
    expect(cluster.messagesInFlight).toEqual([]);
    expect(cluster.server(1).persistent.currentTerm).toBe(0);
  });

  test('PS-4, PS-5: is followed by rebuilding commitIndex and the state machine from the leader and the log', () => {
    const cluster = new Cluster({ servers: 3, options: { noop: true } });
    cluster.elect(1, { voters: [2] });
    cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    for (const id of [1, 2, 3]) cluster.crash(id);
    for (const id of [1, 2, 3]) cluster.restart(id);
    expect(cluster.allServers.map((server) => server.volatile.commitIndex)).toEqual([0, 0, 0]);
    cluster.elect(2, { voters: [1] });
    cluster.deliverUntilIdle();
    cluster.sendHeartbeats(2);
    cluster.deliverUntilIdle();
    expect(cluster.allServers.map((server) => server.volatile.lastApplied)).toEqual([3, 3, 3]);
    expect(cluster.appliedEntries.map((entries) => entries.map((entry) => entry.index))).toEqual([
      ,
      [1, 2, 3],
      [1, 2, 3],
      [1, 2, 3],
    ]);
    expect([...cluster.safetyOracle.violations]).toEqual([]);
  });
});
