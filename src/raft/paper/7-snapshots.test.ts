/**
 * Tests log compaction: §7 and Figure 13 of the paper, and chapter 5 of the dissertation.
 *
 * A log is written as the term of each entry: '1 1 2'. '[3:1]' is a snapshot through index 3 with term 1. Per-server
 * arrays are indexed by server id, so slot 0 is unused. Ids such as SN-1 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, type Input, type Server, snapshotOf, step } from '../index.ts';
import { installSnapshotResponse, appendEntriesRejection } from '../core/messages.ts';
import { Cluster, type SentMessage } from '../testing/cluster.ts';
import { logFromNotation, snapshotAt, logToNotation } from '../testing/logs.ts';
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
  appendEntriesInput,
  installSnapshotInput,
  setsTimer,
} from '../testing/servers.ts';

const options = { ...defaultOptions(3), noop: false };
const compact = (index: number): Input => ({ type: 'compact', index, data: `all up to ${index}` });
const log = ({ persistent }: Server) => logToNotation(persistent.log);
const isSnapshot = ({ message }: SentMessage) => message.type === 'InstallSnapshotRequest';

describe('taking a snapshot', () => {
  const appliedFollower = follower({ term: 2, log: '1 1 2 2', commitIndex: 3 });

  test('SN-1: a snapshot replaces the entries up to its last included entry and keeps later ones', () => {
    const { server, effects } = step(appliedFollower, compact(2), options);
    expect(log(server)).toBe('[2:1] 2 2');
    expect(snapshotOf(server.persistent.log)).toEqual({
      index: 2,
      term: 1,
      lastConfig: { voters: [1, 2, 3], outgoing: [], learners: [] },
      data: 'all up to 2',
    });
    expect(server.volatile).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    // The state machine is unchanged, so there is no `restore` effect.
    expect(effects.map(({ type }) => type)).toEqual(['persist']);
  });

  test('SN-1: a server does not compact entries that are unapplied or already compacted', () => {
    const result = step(appliedFollower, compact(4), options);
    expect(result.server).toBe(appliedFollower);
    expect(reportedFacts(result, 'SN-1')).toEqual({ index: 4, lastApplied: 3, lastIncludedIndex: 0 });
    const { server } = step(appliedFollower, compact(2), options);
    for (const index of [0, 1, 2]) expect(step(server, compact(index), options).server).toBe(server);
  });

  test('SN-1, RV-3: a fully compacted log uses the snapshot’s last index and term', () => {
    const { server } = step(follower({ term: 2, log: '1 2', commitIndex: 2 }), compact(2), options);
    expect(log(server)).toBe('[2:2]');
    expect(sentMessagesOf(step(server, ELECTION_TIMEOUT, options))[0]).toMatchObject({
      lastLogIndex: 2,
      lastLogTerm: 2,
    });
    expect(sentMessagesOf(step(server, requestVoteInput({ from: 2, term: 3, log: '1 1 1' }), options))).toMatchObject([
      { voteGranted: false },
    ]);
    expect(sentMessagesOf(step(server, requestVoteInput({ from: 2, term: 3, log: '1 2' }), options))).toMatchObject([
      { voteGranted: true },
    ]);
    expect(
      log(step(server, appendEntriesInput({ from: 2, term: 2, leaderLog: '1 2 2', firstIndex: 3 }), options).server),
    ).toBe('[2:2] 2');
  });

  test('SN-2: storing the snapshot and discarding the entries is atomic across a crash', () => {
    const stateAfterCrash = (isWritten: boolean) => {
      const cluster = new Cluster({ servers: 1, slowDisks: true });
      cluster.fireElectionTimer(1);
      cluster.flushDisk(1);
      for (let i = 0; i < 2; i++) cluster.sendWrite(1);
      cluster.flushDisk(1);
      cluster.compact(1);
      expect(cluster.logTerms(1)).toBe('[2:1]');
      if (isWritten) cluster.flushDisk(1);
      cluster.crash(1);
      cluster.restart(1);
      return [cluster.logTerms(1), cluster.appliedEntries[1]!.length];
    };
    expect([stateAfterCrash(false), stateAfterCrash(true)]).toEqual([
      ['1 1', 0],
      ['[2:1]', 2],
    ]);
  });

  test('SN-10: a leader can compact entries that a follower is missing, without changing its replication state', () => {
    const s1 = leader(options, { log: '1 1 1', commitIndex: 3, matchIndex: { 2: 3 } });
    const { server } = step(s1, compact(3), options);
    expect(log(server)).toBe('[3:1]');
    expect(server.volatile.role).toEqual(s1.volatile.role);
  });
});

describe('sending a snapshot', () => {
  const s1 = leader(options, { log: '[4:1] 1 1', commitIndex: 5, matchIndex: { 2: 4, 3: 3 } });

  test('SN-3: the leader sends the snapshot only to a follower whose next entry has been compacted', () => {
    const { effects } = step(s1, HEARTBEAT_TIMEOUT, options);
    expect(effects).toMatchObject([
      { type: 'setTimer' },
      { to: 2, message: { type: 'AppendEntriesRequest', prevLogIndex: 4, prevLogTerm: 1 } },
      { to: 3, message: { type: 'InstallSnapshotRequest', lastIncludedIndex: 4, lastIncludedTerm: 1, offset: 0 } },
    ]);
  });

  test('SN-3, LR-5: the leader sends the snapshot immediately if backtracking reaches the compacted entries', () => {
    const newLeader = leader(options, { term: 2, log: '[4:1] 1 1', commitIndex: 5 });
    const result = step(
      newLeader,
      messageFrom(2, appendEntriesRejection({ term: 2, prevLogIndex: 6 }, { conflictTerm: 0, conflictIndex: 2 })),
      options,
    );
    expect(reportedRules(result)).toEqual(['LR-6', 'SN-3']);
    expect(sentMessagesOf(result)).toMatchObject([{ type: 'InstallSnapshotRequest' }]);
  });

  test('SN-5: the leader resends a chunk with each heartbeat, and sends the next one after it is acknowledged', () => {
    let { server, effects } = step(s1, HEARTBEAT_TIMEOUT, { ...options, snapshotParts: 3 });
    const { data } = snapshotAt(4, 1);
    const sentChunks: unknown[] = [];
    for (let received = 0; received < data.length;) {
      const chunk = effects.flatMap((effect) =>
        effect.type === 'send' && effect.to === 3 ? [effect.message] : [],
      )[0]!;
      if (chunk.type !== 'InstallSnapshotRequest')
        throw new Error('Expected a snapshot chunk, but got another message.');
      sentChunks.push([chunk.offset, chunk.data, chunk.done]);
      const heartbeatResult = step(server, HEARTBEAT_TIMEOUT, options);
      expect(heartbeatResult.server).toBe(server);
      expect(sentMessagesOf(heartbeatResult)).toContainEqual(chunk);
      received += chunk.data.length;
      const answer = installSnapshotResponse(1, chunk, { received, installed: chunk.done });
      ({ server, effects } = step(server, messageFrom(3, answer), options));
    }
    expect(sentChunks).toEqual([
      [0, 'all ', false],
      [4, 'up t', false],
      [8, 'o 4', true],
    ]);
    // LR-4: the entries after the snapshot follow in an AppendEntries.
    expect(effects).toMatchObject([{ to: 3, message: { prevLogIndex: 4, entries: [{ index: 5 }, { index: 6 }] } }]);
    expect(server.volatile.role).toMatchObject({ matchIndex: [0, 6, 4, 4], extras: { sending: [] } });
  });

  test('SN-5: the leader ignores a reply for a different chunk or snapshot', () => {
    const { server } = step(s1, HEARTBEAT_TIMEOUT, options);
    for (const staleReply of [
      { lastIncludedIndex: 4, offset: 3 },
      { lastIncludedIndex: 2, offset: 0 },
    ]) {
      const result = step(server, messageFrom(3, installSnapshotResponse(1, staleReply, { received: 6 })), options);
      expect(result).toMatchObject({ server, effects: [] });
      expect(reportedFacts(result, 'SN-5')).toEqual(staleReply);
    }
  });

  test('SN-5: the leader starts over if the follower has lost the earlier chunks', () => {
    const answer = (offset: number, received: number) =>
      messageFrom(3, installSnapshotResponse(1, { lastIncludedIndex: 4, offset }, { received }));
    const first = step(s1, HEARTBEAT_TIMEOUT, { ...options, snapshotParts: 2 });
    const second = step(first.server, answer(0, 6), options);
    expect(sentMessagesOf(second)).toMatchObject([{ offset: 6, done: true }]);
    expect(sentMessagesOf(step(second.server, answer(6, 0), options))).toMatchObject([{ offset: 0, done: false }]);
  });

  test('SN-10, SN-5: the leader finishes sending a snapshot before it sends a newer one', () => {
    const cluster = new Cluster({ servers: 3, options: { snapshotParts: 2 } });
    cluster.elect(1, { voters: [2] });
    for (let i = 0; i < 2; i++) cluster.sendWrite(1);
    cluster.exchangeMessages(1, 2);
    cluster.removeMessages(() => true);
    cluster.compact(1);
    cluster.sendHeartbeats(1);
    cluster.deliver(1, 3);
    cluster.sendWrite(1);
    cluster.exchangeMessages(1, 2);
    cluster.compact(1);
    const earlierEventCount = cluster.history.length;
    cluster.exchangeMessages(1, 3);
    const installedIndexes = cluster.history
      .slice(earlierEventCount)
      .flatMap(({ effects }) =>
        effects.flatMap((effect) => (effect.type === 'restore' ? [effect.snapshot.index] : [])),
      );
    expect(installedIndexes).toEqual([2, 3]);
    expect(cluster.appliedEntries[3]).toEqual(cluster.appliedEntries[1]);
  });

  test('SN-5, LR-1: the leader sends no new entries to a follower that is receiving a snapshot', () => {
    const { server } = step(s1, HEARTBEAT_TIMEOUT, options);
    const result = step(server, { type: 'clientRequest', request: 1, command: {} }, options);
    expect(effectsOf(result, 'send').map(({ to }) => to)).toEqual([2]);
  });
});

describe('receiving a snapshot', () => {
  test('SN-4: a chunk from an earlier term is rejected with the current term and does not reset the election timer', () => {
    const s2 = follower({ id: 2, term: 3 });
    const result = step(
      s2,
      installSnapshotInput({ from: 1, term: 2, lastIncludedIndex: 4, lastIncludedTerm: 1 }),
      options,
    );
    expect(result.server).toBe(s2);
    expect(sentMessagesOf(result)).toMatchObject([{ term: 3, installed: false, oldTerm: true }]);
    expect(setsTimer(result, 'election')).toBe(false);
  });

  test('SN-4, RO-2: a chunk from the current leader resets the election timer and makes a candidate a follower', () => {
    for (const s2 of [follower({ id: 2, term: 2 }), candidate(options, { id: 2, term: 2 })]) {
      const result = step(
        s2,
        installSnapshotInput({ from: 1, term: 2, lastIncludedIndex: 4, lastIncludedTerm: 1, offset: 0, end: 3 }),
        options,
      );
      expect(setsTimer(result, 'election')).toBe(true);
      expect(result.server.volatile).toMatchObject({ role: { name: 'follower' }, leaderId: 1 });
    }
  });

  test('SN-5: chunks are accepted in order, and duplicate or early chunks are ignored', () => {
    const chunk = (offset: number, end: number) =>
      installSnapshotInput({ from: 1, term: 1, lastIncludedIndex: 4, lastIncludedTerm: 1, offset, end });
    let server = follower({ id: 2 });
    const received: unknown[] = [];
    for (const input of [chunk(4, 8), chunk(0, 4), chunk(0, 4), chunk(8, 11), chunk(4, 8), chunk(0, 4), chunk(8, 11)]) {
      const result = step(server, input, options);
      received.push(
        sentMessagesOf(result).map((answer) => 'received' in answer && [answer.received, answer.installed])[0],
      );
      if (reportedRules(result).includes('SN-5 rejected'))
        expect(result.server.volatile.role).toBe(server.volatile.role);
      ({ server } = result);
    }
    expect(received).toEqual([
      [0, false],
      [4, false],
      [4, false],
      [4, false],
      [8, false],
      [8, false],
      [11, true],
    ]);
    expect(snapshotOf(server.persistent.log)).toEqual(snapshotAt(4, 1));
    expect(server.volatile.role).toEqual({ name: 'follower' });
  });

  test('SN-5: a late chunk of another snapshot does not affect the snapshot being received', () => {
    const partialReceiver = step(
      follower({ id: 2 }),
      installSnapshotInput({ from: 1, term: 1, lastIncludedIndex: 8, lastIncludedTerm: 1, offset: 0, end: 5 }),
      options,
    ).server;
    const { server } = step(
      partialReceiver,
      installSnapshotInput({ from: 1, term: 1, lastIncludedIndex: 4, lastIncludedTerm: 1, offset: 5, end: 8 }),
      options,
    );
    expect(server.volatile.role).toBe(partialReceiver.volatile.role);
    expect(
      log(
        step(
          server,
          installSnapshotInput({ from: 1, term: 1, lastIncludedIndex: 8, lastIncludedTerm: 1, offset: 5, end: 11 }),
          options,
        ).server,
      ),
    ).toBe('[8:1]');
  });

  test('SN-5: a partly received snapshot is discarded after a leader change or a restart', () => {
    const partialReceiver = step(
      follower({ id: 2 }),
      installSnapshotInput({ from: 1, term: 1, lastIncludedIndex: 8, lastIncludedTerm: 1, offset: 0, end: 5 }),
      options,
    ).server;
    const answers = [
      step(
        partialReceiver,
        installSnapshotInput({ from: 3, term: 2, lastIncludedIndex: 8, lastIncludedTerm: 1, offset: 5, end: 11 }),
        options,
      ),
      step(
        step(partialReceiver, { type: 'restart' }, options).server,
        installSnapshotInput({ from: 1, term: 1, lastIncludedIndex: 8, lastIncludedTerm: 1, offset: 5, end: 11 }),
        options,
      ),
    ].map(sentMessagesOf);
    expect(answers).toMatchObject([[{ received: 0, installed: false }], [{ received: 0, installed: false }]]);
  });

  test('SN-6: a follower acknowledges a snapshot at or below its commitIndex without installing it', () => {
    for (const initialLog of ['1 1 1 1 1', '[5:1]', '[4:1] 1']) {
      const s2 = follower({ id: 2, leaderId: 1, log: initialLog, commitIndex: 5 });
      const result = step(
        s2,
        installSnapshotInput({ from: 1, term: 1, lastIncludedIndex: 4, lastIncludedTerm: 1 }),
        options,
      );
      expect(result.server).toBe(s2);
      expect(sentMessagesOf(result)).toMatchObject([{ lastIncludedIndex: 4, installed: true }]);
      expect(reportedFacts(result, 'SN-6')).toEqual({ lastIncludedIndex: 4, commitIndex: 5 });
    }
  });

  test('SN-7: a follower that has the last included entry keeps its log and applies the covered entries', () => {
    const s2 = follower({ id: 2, term: 2, leaderId: 1, log: '1 1 2 2', commitIndex: 1 });
    const result = step(
      s2,
      installSnapshotInput({ from: 1, term: 2, lastIncludedIndex: 3, lastIncludedTerm: 2, offset: 0, end: 5 }),
      options,
    );
    expect(log(result.server)).toBe('1 1 2 2');
    expect(effectsOf(result, 'apply').map(({ index }) => index)).toEqual([2, 3]);
    expect(effectsOf(result, 'restore')).toEqual([]);
    expect(result.server.volatile).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    // The first chunk is enough, because it identifies the last included entry.
    expect(sentMessagesOf(result)).toMatchObject([{ lastIncludedIndex: 3, installed: true }]);
  });

  test('SN-8: a follower without the last included entry discards its log and restores the snapshot', () => {
    for (const initialLog of ['', '1 1', '1 1 1 1 1 1', '[2:1] 1 1']) {
      const s2 = follower({ id: 2, term: 3, log: initialLog, commitIndex: initialLog === '' ? 0 : 2 });
      const result = step(
        s2,
        installSnapshotInput({ from: 1, term: 3, lastIncludedIndex: 4, lastIncludedTerm: 2 }),
        options,
      );
      expect(log(result.server)).toBe('[4:2]');
      expect(result.server.volatile).toMatchObject({ commitIndex: 4, lastApplied: 4 });
      expect(effectsOf(result, 'restore')).toEqual([{ type: 'restore', snapshot: snapshotAt(4, 2) }]);
    }
  });

  test('PS-3, SN-8: the reply to the last chunk waits for the disk, but replies to earlier chunks do not', () => {
    const s2 = follower({ id: 2 });
    const awaitedWrites = (end?: number) =>
      effectsOf(
        step(
          s2,
          installSnapshotInput({
            from: 1,
            term: 1,
            lastIncludedIndex: 4,
            lastIncludedTerm: 1,
            offset: 0,
            end: end ?? Infinity,
          }),
          options,
        ),
        'send',
      ).map((sent) => sent.after);
    expect([awaitedWrites(), awaitedWrites(5)]).toEqual([[1], [0]]);
  });
});

describe('running with a compacted log', () => {
  test('SN-9: the consistency check uses lastIncludedTerm at lastIncludedIndex, and always passes below it', () => {
    const s2 = follower({ id: 2, term: 2, leaderId: 1, log: '[3:1] 2', commitIndex: 3 });
    const logAndReply = (entries: string, firstIndex: number) => {
      const result = step(s2, appendEntriesInput({ from: 1, term: 2, leaderLog: entries, firstIndex }), options);
      return [log(result.server), sentMessagesOf(result)[0]];
    };
    expect(logAndReply('1 1 1 2 2', 4)).toMatchObject(['[3:1] 2 2', { success: true, matchIndex: 5 }]);
    expect(logAndReply('1 2 2 2 2', 4)).toMatchObject(['[3:1] 2', { success: false }]);
    // Requests whose prevLogIndex is inside the snapshot, first without new entries and then with them.
    expect(logAndReply('1 1 1', 2)).toMatchObject(['[3:1] 2', { success: true, matchIndex: 3 }]);
    expect(logAndReply('1 1', 3)).toMatchObject(['[3:1] 2', { success: true, matchIndex: 2 }]);
    expect(logAndReply('1 1 1 2 2 2', 2)).toMatchObject(['[3:1] 2 2 2', { success: true, matchIndex: 6 }]);
    expect(logAndReply('1 1 1 1', 2)).toMatchObject(['[3:1] 1', { success: true, matchIndex: 4 }]);
  });

  test('SN-1, PS-4: a restarted server restores its snapshot and treats it as committed and applied', () => {
    const s1 = follower({ term: 2, log: '[3:1] 2', commitIndex: 4 });
    const result = step(s1, { type: 'restart' }, options);
    expect(result.effects).toEqual([
      { type: 'restore', snapshot: snapshotAt(3, 1) },
      { type: 'setTimer', timer: 'election' },
    ]);
    expect(result.server.volatile).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    expect(result.server.persistent.log).toBe(s1.persistent.log);
  });

  test('SN-3, SN-8, LR-3: a follower that missed ten writes gets eight in a snapshot and two as entries', () => {
    const cluster = new Cluster({ servers: 3 });
    cluster.elect(1, { voters: [2] });
    cluster.removeMessages((sent) => sent.to === 3);
    for (let i = 0; i < 10; i++) cluster.sendWrite(1);
    cluster.exchangeMessages(1, 2);
    cluster.removeMessages(() => true);
    cluster.compact(1, 8);
    cluster.sendHeartbeats(1);
    expect(cluster.messagesInFlight.filter(isSnapshot)).toMatchObject([{ to: 3, message: { lastIncludedIndex: 8 } }]);
    cluster.deliverUntilIdle();
    expect(cluster.logTerms(3)).toBe('[8:1] 1 1');
    expect(cluster.appliedEntries[3]).toEqual(cluster.appliedEntries[1]);
    expect([...cluster.safetyOracle.violations]).toEqual([]);
  });

  test('the log notation of the test helpers round-trips', () => {
    for (const notation of ['', '1 1 4', '[3:2]', '[3:2] 2 4'])
      expect(logToNotation(logFromNotation(notation))).toBe(notation);
  });
});
