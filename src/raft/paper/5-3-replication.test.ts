/**
 * Tests each statement in §5.3 of the paper, "Log replication".
 *
 * A log is written as the term of each entry: '1 1 2'. Per-server arrays are indexed by server id, so slot 0 is unused.
 * Ids such as LR-1 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, entryAt, step } from '../index.ts';
import { appendEntriesSuccess, appendEntriesRejection } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { logToNotation } from '../testing/logs.ts';
import {
  effectsOf,
  reportedFacts,
  reportedRules,
  follower,
  messageFrom,
  HEARTBEAT_TIMEOUT,
  leader,
  sentMessagesOf,
  appendEntriesInput,
} from '../testing/servers.ts';

const options = { ...defaultOptions(5), noop: false };

describe('a client’s command', () => {
  test('LR-1: the leader appends the command in its current term and sends it to all followers in parallel', () => {
    const s1 = leader(options, { term: 3, log: '1 2', matchIndex: { 2: 2, 3: 2, 4: 2, 5: 2 } });
    const result = step(s1, { type: 'clientRequest', request: 1, command: { name: 'x' } }, options);
    expect(logToNotation(result.server.persistent.log)).toBe('1 2 3');
    expect(entryAt(result.server.persistent.log, 3)).toEqual({
      index: 3,
      term: 3,
      prevTerm: 2,
      payload: { kind: 'command', command: { name: 'x' } },
    });
    expect(effectsOf(result, 'send').map((sent) => sent.to)).toEqual([2, 3, 4, 5]);
    expect(sentMessagesOf(result)[0]).toMatchObject({ prevLogIndex: 2, prevLogTerm: 2, entries: [{ index: 3 }] });
  });

  test('LR-2, CM-1: the leader responds only after a majority stores the entry and the leader has applied it', () => {
    const cluster = new Cluster({ servers: 5 });
    cluster.elect(1, { voters: [2, 3] });
    const request = cluster.sendWrite(1);
    cluster.replicate(1, 2);
    expect(cluster.clientResponses.has(request)).toBe(false);
    cluster.replicate(1, 3);
    expect(cluster.appliedEntries[1]!.map((entry) => entry.index)).toEqual([1]);
    expect(cluster.clientResponses.get(request)).toEqual({ status: 'applied', index: 1 });
  });

  test('LR-3: the leader retries a follower indefinitely, even after responding to the client', () => {
    const cluster = new Cluster({ servers: 3 });
    cluster.elect(1, { voters: [2] });
    cluster.sendWrite(1);
    cluster.replicate(1, 2);
    expect(cluster.clientResponses.size).toBe(1);
    for (let round = 0; round < 3; round++) {
      cluster.removeMessages(() => true);
      cluster.sendHeartbeats(1);
      expect(cluster.messagesInFlight.find((sent) => sent.to === 3)!.message).toMatchObject({
        entries: [{ index: 1 }],
      });
    }
    cluster.deliverUntilIdle();
    expect(cluster.logTerms(3)).toBe('1');
  });

  test('CM-1: a crashed follower does not block commits, and catches up after it restarts', () => {
    const cluster = new Cluster({ servers: 5 });
    cluster.elect(1, { voters: [2, 3] });
    cluster.crash(5);
    for (let i = 0; i < 5; i++) cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    expect(cluster.clientResponses.size).toBe(5);
    cluster.restart(5);
    cluster.sendHeartbeats(1);
    cluster.deliverUntilIdle();
    expect(cluster.logTerms(5)).toBe('1 1 1 1 1');
  });
});

describe('commitment', () => {
  const s1 = leader(options, { term: 2, log: '1 2 2', commitIndex: 1, matchIndex: { 2: 1, 3: 1 } });

  test('CM-1: an entry is committed once the leader that created it has replicated it on a majority', () => {
    const afterOneAck = step(
      s1,
      messageFrom(2, appendEntriesSuccess({ term: 2, prevLogIndex: 1, matchIndex: 3 })),
      options,
    );
    expect(afterOneAck.server.volatile.commitIndex).toBe(1);
    expect(reportedFacts(afterOneAck, 'CM-1')).toEqual({ index: 3, copies: 2, needed: 3 });
    const afterTwoAcks = step(
      afterOneAck.server,
      messageFrom(3, appendEntriesSuccess({ term: 2, prevLogIndex: 1, matchIndex: 2 })),
      options,
    );
    expect(afterTwoAcks.server.volatile.commitIndex).toBe(2);
    expect(reportedFacts(afterTwoAcks, 'CM-1')).toEqual({ from: 2, to: 2, copies: 3, needed: 3 });
  });

  test('CM-2: committing an entry commits all earlier entries, including those from earlier terms', () => {
    const leaderWithOldEntry = leader(options, { term: 2, log: '1 2 2' });
    const afterOneAck = step(
      leaderWithOldEntry,
      messageFrom(2, appendEntriesSuccess({ term: 2, prevLogIndex: 1, matchIndex: 2 })),
      options,
    ).server;
    const afterTwoAcks = step(
      afterOneAck,
      messageFrom(3, appendEntriesSuccess({ term: 2, prevLogIndex: 1, matchIndex: 2 })),
      options,
    );
    expect(effectsOf(afterTwoAcks, 'apply').map(({ index, entry }) => `${index}:${entry.term}`)).toEqual([
      '1:1',
      '2:2',
    ]);
    expect(reportedRules(afterTwoAcks)).toContain('CM-2');
  });

  test('AE-6: every AppendEntries includes leaderCommit, even a heartbeat', () => {
    const server = leader(options, { log: '1 1', commitIndex: 2, matchIndex: { 2: 2, 3: 2 } });
    for (const message of sentMessagesOf(step(server, HEARTBEAT_TIMEOUT, options))) {
      expect(message).toMatchObject({ leaderCommit: 2 });
    }
  });

  test('LR-3: a follower that is far behind gets one batch at a time, even if heartbeats resend the batch', () => {
    const smallBatchOptions = { ...options, maxEntries: 2 };
    const leaderWithBacklog = leader(smallBatchOptions, { log: '1 1 1 1 1 1', matchIndex: { 2: 2 } });
    const firstHeartbeat = step(leaderWithBacklog, HEARTBEAT_TIMEOUT, smallBatchOptions);
    const secondHeartbeat = step(firstHeartbeat.server, HEARTBEAT_TIMEOUT, smallBatchOptions);
    for (const heartbeats of [firstHeartbeat, secondHeartbeat])
      expect(sentMessagesOf(heartbeats)[0]).toMatchObject({ prevLogIndex: 2, entries: [{ index: 3 }, { index: 4 }] });
    const batchAck = messageFrom(2, appendEntriesSuccess({ term: 1, prevLogIndex: 2, matchIndex: 4 }));
    const afterAck = step(secondHeartbeat.server, batchAck, smallBatchOptions);
    expect(sentMessagesOf(afterAck)).toMatchObject([{ prevLogIndex: 4, entries: [{ index: 5 }, { index: 6 }] }]);
    expect(sentMessagesOf(step(afterAck.server, batchAck, smallBatchOptions))).toEqual([]);
  });

  test('AE-5, AP-1: a follower that learns of committed entries applies them in log order', () => {
    const result = step(
      follower({ log: '1 1 1' }),
      appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1 1', firstIndex: 4, leaderCommit: 3 }),
      options,
    );
    expect(result.server.volatile).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    expect(effectsOf(result, 'apply').map((applyEffect) => applyEffect.index)).toEqual([1, 2, 3]);
    expect(reportedRules(result)).toEqual(['AE-2', 'AE-5', 'AP-1']);
  });

  test('AP-2: every server applies identical entries', () => {
    const cluster = new Cluster({ servers: 3 });
    cluster.elect(1, { voters: [2] });
    for (let i = 0; i < 3; i++) cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    cluster.sendHeartbeats(1);
    cluster.deliverUntilIdle();
    expect(cluster.appliedEntries[1]).toHaveLength(3);
    for (const id of [2, 3]) expect(cluster.appliedEntries[id]).toEqual(cluster.appliedEntries[1]);
  });

  test('CM-3: a lower leaderCommit from a late message or a new leader does not decrease commitIndex', () => {
    const server = follower({ log: '1 1 1', commitIndex: 3 });
    for (const term of [1, 2]) {
      const result = step(
        server,
        appendEntriesInput({ from: 2, term, leaderLog: '1 1 1', firstIndex: 4, leaderCommit: 1 }),
        options,
      );
      expect(result.server.volatile.commitIndex).toBe(3);
      expect(reportedRules(result)).toContain('CM-3 rejected');
    }
  });

  test('AE-5: a follower does not advance commitIndex past the last entry that the request confirmed', () => {
    const result = step(
      follower({ log: '1 1 1' }),
      appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1', firstIndex: 3, leaderCommit: 3 }),
      options,
    );
    expect(result.server.volatile.commitIndex).toBe(2);
  });
});

describe('the consistency check', () => {
  test('AE-2: a follower rejects AppendEntries if it has no entry at prevLogIndex', () => {
    const result = step(
      follower({ log: '1' }),
      appendEntriesInput({ from: 2, term: 2, leaderLog: '1 1 2', firstIndex: 3 }),
      options,
    );
    expect(sentMessagesOf(result)).toMatchObject([{ success: false, prevLogIndex: 2 }]);
    expect(reportedFacts(result, 'AE-2')).toEqual({ prevLogIndex: 2, prevLogTerm: 1, ownTerm: 0, ownLastIndex: 1 });
  });

  test('AE-2: a follower rejects AppendEntries if its entry at prevLogIndex has a different term', () => {
    const result = step(
      follower({ term: 3, log: '1 2' }),
      appendEntriesInput({ from: 2, term: 3, leaderLog: '1 1 3', firstIndex: 3 }),
      options,
    );
    expect(reportedFacts(result, 'AE-2')).toEqual({ prevLogIndex: 2, prevLogTerm: 1, ownTerm: 2, ownLastIndex: 2 });
    expect(logToNotation(result.server.persistent.log)).toBe('1 2');
  });

  test('AE-2: a prevLogIndex of 0 always passes', () => {
    const result = step(
      follower({ term: 3, log: '1 2' }),
      appendEntriesInput({ from: 2, term: 3, leaderLog: '3', firstIndex: 1 }),
      options,
    );
    expect(sentMessagesOf(result)).toMatchObject([{ success: true, matchIndex: 1 }]);
  });

  test('AE-7, LR-4: a successful reply tells the leader that the logs match up to the last entry sent', () => {
    const result = step(
      follower({ log: '1 1 1' }),
      appendEntriesInput({ from: 2, term: 1, leaderLog: '1 1 1', firstIndex: 2, lastSentIndex: 2 }),
      options,
    );
    expect(sentMessagesOf(result)).toEqual([appendEntriesSuccess({ term: 1, prevLogIndex: 1, matchIndex: 2 })]);
    const s2 = leader(options, { id: 2, log: '1 1 1' });
    const leaderRole = step(s2, messageFrom(1, sentMessagesOf(result)[0]!), options).server.volatile.role;
    expect(leaderRole).toMatchObject({ matchIndex: [0, 2, 3, 0, 0, 0], nextIndex: [4, 3, 4, 4, 4, 4] });
  });
});

describe('repairing a follower’s log', () => {
  test.each([
    ['AE-4: missing entries are appended', '1', '1 1 2', 2, '1 1 2', ['AE-2', 'AE-4', 'PS-3']],
    ['AE-4: an empty log accepts all entries', '', '1 1 2', 1, '1 1 2', ['AE-2', 'AE-4', 'PS-3']],
    [
      'AE-3: a conflicting entry and all later entries are deleted',
      '1 1 1 1',
      '1 2',
      2,
      '1 2',
      ['AE-2', 'AE-3', 'AE-4', 'PS-3'],
    ],
    ['AE-3: entries before the conflict are kept', '1 1 1', '1 1 2 2', 2, '1 1 2 2', ['AE-2', 'AE-3', 'AE-4', 'PS-3']],
    ['AE-4: entries beyond the request are kept if none conflicts', '1 1 1', '1 1', 2, '1 1 1', ['AE-2', 'AE-8']],
    ['AE-8: a repeated request changes nothing', '1 1 2', '1 1 2', 2, '1 1 2', ['AE-2', 'AE-8']],
  ])('%s', (_, log, leaderLog, firstIndex, expected, reports) => {
    const s1 = follower({ term: 2, log });
    const result = step(s1, appendEntriesInput({ from: 2, term: 2, leaderLog, firstIndex }), options);
    expect(logToNotation(result.server.persistent.log)).toBe(expected);
    expect(reportedRules(result)).toEqual(reports);
    expect(sentMessagesOf(result)).toMatchObject([{ success: true, matchIndex: leaderLog.split(' ').length }]);
    if (expected === log) expect(result.server.persistent).toBe(s1.persistent);
  });

  test('AE-3: the report includes the range of deleted entries', () => {
    const result = step(
      follower({ term: 2, log: '1 1 1 1' }),
      appendEntriesInput({ from: 2, term: 2, leaderLog: '1 2', firstIndex: 2 }),
      options,
    );
    expect(reportedFacts(result, 'AE-3')).toEqual({ from: 2, to: 4 });
  });

  test('EL-5: a new leader sets nextIndex to its last index + 1 and matchIndex to 0', () => {
    const cluster = new Cluster({ servers: 3, logs: ['1 1 2', '1', ''] });
    cluster.elect(1, { voters: [2] });
    expect(cluster.server(1).volatile.role).toMatchObject({ nextIndex: [4, 4, 4, 4], matchIndex: [0, 3, 0, 0] });
  });

  test('LR-5: after a rejection, the leader decrements nextIndex and retries immediately', () => {
    const s1 = leader(options, { term: 2, log: '1 1 2' });
    const result = step(s1, messageFrom(2, appendEntriesRejection({ term: 2, prevLogIndex: 3 })), options);
    expect(result.server.volatile.role).toMatchObject({ nextIndex: [4, 4, 3, 4, 4, 4] });
    expect(effectsOf(result, 'send')).toMatchObject([
      { to: 2, message: { prevLogIndex: 2, prevLogTerm: 1, entries: [{ index: 3 }] } },
    ]);
    expect(reportedRules(result)).toEqual(['LR-5', 'LR-3']);
  });

  test('LR-6: with a conflict hint, the leader skips back a whole term', () => {
    const shortLogResult = step(
      follower({ term: 6, log: '1 1' }),
      appendEntriesInput({ from: 2, term: 6, leaderLog: '1 1 4 4 6', firstIndex: 6 }),
      options,
    );
    expect(sentMessagesOf(shortLogResult)).toMatchObject([{ conflictTerm: 0, conflictIndex: 3 }]);
    const conflictResult = step(
      follower({ term: 6, log: '1 2 2 2 2' }),
      appendEntriesInput({ from: 2, term: 6, leaderLog: '1 1 4 4 6', firstIndex: 6 }),
      options,
    );
    expect(sentMessagesOf(conflictResult)).toMatchObject([{ conflictTerm: 2, conflictIndex: 2 }]);
    const s2 = leader(options, { id: 2, term: 6, log: '1 1 4 4 6' });
    const result = step(s2, messageFrom(1, sentMessagesOf(conflictResult)[0]!), options);
    expect(result.server.volatile.role).toMatchObject({ nextIndex: [6, 2, 6, 6, 6, 6] });
    expect(reportedRules(result)).toEqual(['LR-6', 'LR-3']);
  });

  test('LR-6: if the leader also has the conflicting term, it retries after its last entry of that term', () => {
    const s2 = leader(options, { id: 2, term: 6, log: '1 2 2 4 6' });
    const result = step(
      s2,
      messageFrom(1, appendEntriesRejection({ term: 6, prevLogIndex: 5 }, { conflictTerm: 2, conflictIndex: 2 })),
      options,
    );
    expect(result.server.volatile.role).toMatchObject({ nextIndex: [6, 4, 6, 6, 6, 6] });
  });

  test('AE-3, AE-4: followers with missing or conflicting entries end up with the leader’s log', () => {
    const cluster = new Cluster({ servers: 3, logs: ['1 1 1 4 4', '1 1 1 4', '1 1 2 2 3 3 3'] });
    cluster.elect(1, { voters: [2] });
    cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    expect([cluster.logTerms(1), cluster.logTerms(2), cluster.logTerms(3)]).toEqual(Array(3).fill('1 1 1 4 4 5'));
  });

  test('LR-7: a leader does not change its log for an AppendEntries from its own term', () => {
    const s1 = leader(options, { term: 3, log: '1 2 3' });
    const result = step(s1, appendEntriesInput({ from: 2, term: 3, leaderLog: '1 3', firstIndex: 2 }), options);
    expect(result.server).toBe(s1);
    expect(result.effects).toEqual([]);
    expect(reportedFacts(result, 'RO-2')).toEqual({ leaderId: 2, term: 3 });
  });
});
