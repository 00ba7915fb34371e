/** §7 and Figure 13, log compaction, with what chapter 5 of the dissertation adds. */
import { describe, expect, test } from 'vitest';
import { defaultOptions, type Input, type Server, snapshotOf, step } from '../index.ts';
import { appendEntriesResponse, installSnapshotResponse } from '../core/messages.ts';
import { Cluster, type SentMessage } from '../testing/cluster.ts';
import { logOf, snapshotAt, termsOf } from '../testing/logs.ts';
import {
  requestVoteInput,
  candidate,
  effectsOf,
  ELECTION_TIMEOUT,
  factsOf,
  firedOf,
  follower,
  from,
  HEARTBEAT_TIMEOUT,
  leader,
  messagesOf,
  appendEntriesInput,
  installSnapshotInput,
  setsTimer,
} from '../testing/servers.ts';

const options = { ...defaultOptions(3), noop: false };
const compact = (index: number): Input => ({ type: 'compact', index, data: `all up to ${index}` });
const log = ({ persistent }: Server) => termsOf(persistent.log);
const isSnapshot = ({ message }: SentMessage) => message.type === 'InstallSnapshotRequest';

describe('taking a snapshot', () => {
  const applied = follower({ term: 2, log: '1 1 2 2', commitIndex: 3 });

  test('SN-1: it takes the place of the entries up to its last one; those behind it stay', () => {
    const { server, effects } = step(applied, compact(2), options);
    expect(log(server)).toBe('[2:1] 2 2');
    expect(snapshotOf(server.persistent.log)).toEqual({
      index: 2,
      term: 1,
      lastConfig: { voters: [1, 2, 3], outgoing: [], learners: [] },
      data: 'all up to 2',
    });
    expect(server.volatile).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    // The state machine is what it was: only its past has gone.
    expect(effects.map(({ type }) => type)).toEqual(['persist']);
  });

  test('SN-1: no entry goes that has not been applied, and none goes twice', () => {
    const result = step(applied, compact(4), options);
    expect(result.server).toBe(applied);
    expect(factsOf(result, 'SN-1')).toEqual({ index: 4, lastApplied: 3, lastIncludedIndex: 0 });
    const { server } = step(applied, compact(2), options);
    for (const index of [0, 1, 2]) expect(step(server, compact(index), options).server).toBe(server);
  });

  test('SN-1, RV-3: a log without entries still ends with its last one', () => {
    const { server } = step(follower({ term: 2, log: '1 2', commitIndex: 2 }), compact(2), options);
    expect(log(server)).toBe('[2:2]');
    expect(messagesOf(step(server, ELECTION_TIMEOUT, options))[0]).toMatchObject({ lastLogIndex: 2, lastLogTerm: 2 });
    expect(messagesOf(step(server, requestVoteInput(2, 3, '1 1 1'), options))).toMatchObject([{ voteGranted: false }]);
    expect(messagesOf(step(server, requestVoteInput(2, 3, '1 2'), options))).toMatchObject([{ voteGranted: true }]);
    expect(log(step(server, appendEntriesInput(2, 2, '1 2 2', { first: 3 }), options).server)).toBe('[2:2] 2');
  });

  test('SN-2: one write brings the snapshot and takes the entries, so a crash finds either both or neither', () => {
    const crashed = (isWritten: boolean) => {
      const cluster = new Cluster({ servers: 1, slowDisks: true });
      cluster.timeout(1);
      cluster.flush(1);
      for (let i = 0; i < 2; i++) cluster.client(1);
      cluster.flush(1);
      cluster.compact(1);
      expect(cluster.log(1)).toBe('[2:1]');
      if (isWritten) cluster.flush(1);
      cluster.crash(1);
      cluster.restart(1);
      return [cluster.log(1), cluster.applied[1]!.length];
    };
    expect([crashed(false), crashed(true)]).toEqual([
      ['1 1', 0],
      ['[2:1]', 2],
    ]);
  });

  test('SN-10: a leader drops what a follower still lacks, and its own copies count as before', () => {
    const s1 = leader(options, { log: '1 1 1', commitIndex: 3, matchIndex: { 2: 3 } });
    const { server } = step(s1, compact(3), options);
    expect(log(server)).toBe('[3:1]');
    expect(server.volatile.role).toEqual(s1.volatile.role);
  });
});

describe('sending it', () => {
  const s1 = leader(options, { log: '[4:1] 1 1', commitIndex: 5, matchIndex: { 2: 4, 3: 3 } });

  test('SN-3: only a follower whose next entry is gone is sent the snapshot', () => {
    const { effects } = step(s1, HEARTBEAT_TIMEOUT, options);
    expect(effects).toMatchObject([
      { type: 'setTimer' },
      { to: 2, message: { type: 'AppendEntriesRequest', prevLogIndex: 4, prevLogTerm: 1 } },
      { to: 3, message: { type: 'InstallSnapshotRequest', lastIncludedIndex: 4, lastIncludedTerm: 1, offset: 0 } },
    ]);
  });

  test('SN-3, LR-5: a follower whose log parts from the leader’s before the snapshot’s end is sent it at once', () => {
    const asking = leader(options, { term: 2, log: '[4:1] 1 1', commitIndex: 5 });
    const result = step(asking, from(2, appendEntriesResponse(2, false, 0, 6, 0, 2)), options);
    expect(firedOf(result)).toEqual(['LR-6', 'SN-3']);
    expect(messagesOf(result)).toMatchObject([{ type: 'InstallSnapshotRequest' }]);
  });

  test('SN-5: the next part goes when the one before it has arrived, and again with each heartbeat until then', () => {
    let { server, effects } = step(s1, HEARTBEAT_TIMEOUT, { ...options, snapshotParts: 3 });
    const { data } = snapshotAt(4, 1);
    const sent: unknown[] = [];
    for (let received = 0; received < data.length;) {
      const part = effects.flatMap((effect) => (effect.type === 'send' && effect.to === 3 ? [effect.message] : []))[0]!;
      if (part.type !== 'InstallSnapshotRequest') throw new Error('Entries come after the last part.');
      sent.push([part.offset, part.data, part.done]);
      const again = step(server, HEARTBEAT_TIMEOUT, options);
      expect(again.server).toBe(server);
      expect(messagesOf(again)).toContainEqual(part);
      received += part.data.length;
      const answer = installSnapshotResponse(1, part, received, part.done);
      ({ server, effects } = step(server, from(3, answer), options));
    }
    expect(sent).toEqual([
      [0, 'all ', false],
      [4, 'up t', false],
      [8, 'o 4', true],
    ]);
    // LR-4: what the snapshot does not cover follows as entries.
    expect(effects).toMatchObject([{ to: 3, message: { prevLogIndex: 4, entries: [{ index: 5 }, { index: 6 }] } }]);
    expect(server.volatile.role).toMatchObject({ matchIndex: [0, 6, 4, 4], extras: { sending: [] } });
  });

  test('SN-5: an answer to a part that was sent before, or to another snapshot, sets nothing off', () => {
    const { server } = step(s1, HEARTBEAT_TIMEOUT, options);
    for (const late of [
      { lastIncludedIndex: 4, offset: 3 },
      { lastIncludedIndex: 2, offset: 0 },
    ]) {
      const result = step(server, from(3, installSnapshotResponse(1, late, 6, false)), options);
      expect(result).toMatchObject({ server, effects: [] });
      expect(factsOf(result, 'SN-5')).toEqual(late);
    }
  });

  test('SN-5: a follower that has lost the parts, as in a crash, is sent them again', () => {
    const answer = (offset: number, received: number) =>
      from(3, installSnapshotResponse(1, { lastIncludedIndex: 4, offset }, received, false));
    const first = step(s1, HEARTBEAT_TIMEOUT, { ...options, snapshotParts: 2 });
    const second = step(first.server, answer(0, 6), options);
    expect(messagesOf(second)).toMatchObject([{ offset: 6, done: true }]);
    expect(messagesOf(step(second.server, answer(6, 0), options))).toMatchObject([{ offset: 0, done: false }]);
  });

  test('SN-10, SN-5: a snapshot under way is finished although the leader has a newer one; then that one goes', () => {
    const cluster = new Cluster({ servers: 3, options: { snapshotParts: 2 } });
    cluster.elect(1, 2);
    for (let i = 0; i < 2; i++) cluster.client(1);
    cluster.talk(1, 2);
    cluster.take(() => true);
    cluster.compact(1);
    cluster.heartbeat(1);
    cluster.deliver(1, 3);
    cluster.client(1);
    cluster.talk(1, 2);
    cluster.compact(1);
    const before = cluster.history.length;
    cluster.talk(1, 3);
    const installed = cluster.history
      .slice(before)
      .flatMap(({ effects }) =>
        effects.flatMap((effect) => (effect.type === 'restore' ? [effect.snapshot.index] : [])),
      );
    expect(installed).toEqual([2, 3]);
    expect(cluster.applied[3]).toEqual(cluster.applied[1]);
  });

  test('SN-5, LR-1: commands that come meanwhile are not sent to a follower that waits for its snapshot', () => {
    const { server } = step(s1, HEARTBEAT_TIMEOUT, options);
    const result = step(server, { type: 'clientRequest', request: 1, command: {} }, options);
    expect(effectsOf(result, 'send').map(({ to }) => to)).toEqual([2]);
  });
});

describe('receiving it', () => {
  test('SN-4: a leader of an earlier term is refused and told the newer one; its part is no sign of life', () => {
    const s2 = follower({ id: 2, term: 3 });
    const result = step(s2, installSnapshotInput(1, 2, [4, 1]), options);
    expect(result.server).toBe(s2);
    expect(messagesOf(result)).toMatchObject([{ term: 3, installed: false, oldTerm: true }]);
    expect(setsTimer(result, 'election')).toBe(false);
  });

  test('SN-4, RO-2: any part from the current leader restarts the timer and ends a candidacy', () => {
    for (const s2 of [follower({ id: 2, term: 2 }), candidate(options, { id: 2, term: 2 })]) {
      const result = step(s2, installSnapshotInput(1, 2, [4, 1], [0, 3]), options);
      expect(setsTimer(result, 'election')).toBe(true);
      expect(result.server.volatile).toMatchObject({ role: { name: 'follower' }, leaderId: 1 });
    }
  });

  test('SN-5: parts are taken in order; one that comes twice or too early takes nothing away', () => {
    const part = (offset: number, end: number) => installSnapshotInput(1, 1, [4, 1], [offset, end]);
    let server = follower({ id: 2 });
    const received: unknown[] = [];
    for (const input of [part(4, 8), part(0, 4), part(0, 4), part(8, 11), part(4, 8), part(0, 4), part(8, 11)]) {
      const result = step(server, input, options);
      received.push(messagesOf(result).map((answer) => 'received' in answer && [answer.received, answer.installed])[0]);
      if (firedOf(result).includes('SN-5!')) expect(result.server.volatile.role).toBe(server.volatile.role);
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

  test('SN-5: a late part of another snapshot does not disturb the one that is coming in', () => {
    const half = step(follower({ id: 2 }), installSnapshotInput(1, 1, [8, 1], [0, 5]), options).server;
    const { server } = step(half, installSnapshotInput(1, 1, [4, 1], [5, 8]), options);
    expect(server.volatile.role).toBe(half.volatile.role);
    expect(log(step(server, installSnapshotInput(1, 1, [8, 1], [5, 11]), options).server)).toBe('[8:1]');
  });

  test('SN-5: a new leader, or a crash, makes it begin with the first part again', () => {
    const half = step(follower({ id: 2 }), installSnapshotInput(1, 1, [8, 1], [0, 5]), options).server;
    const answers = [
      step(half, installSnapshotInput(3, 2, [8, 1], [5, 11]), options),
      step(step(half, { type: 'restart' }, options).server, installSnapshotInput(1, 1, [8, 1], [5, 11]), options),
    ].map(messagesOf);
    expect(answers).toMatchObject([[{ received: 0, installed: false }], [{ received: 0, installed: false }]]);
  });

  test('SN-6: what a follower has committed already it does not take from a snapshot, and says that it has it', () => {
    for (const held of ['1 1 1 1 1', '[5:1]', '[4:1] 1']) {
      const s2 = follower({ id: 2, leaderId: 1, log: held, commitIndex: 5 });
      const result = step(s2, installSnapshotInput(1, 1, [4, 1]), options);
      expect(result.server).toBe(s2);
      expect(messagesOf(result)).toMatchObject([{ lastIncludedIndex: 4, installed: true }]);
      expect(factsOf(result, 'SN-6')).toEqual({ lastIncludedIndex: 4, commitIndex: 5 });
    }
  });

  test('SN-7: a log that holds the last included entry stays, with all behind it; what is covered is applied first', () => {
    const s2 = follower({ id: 2, term: 2, leaderId: 1, log: '1 1 2 2', commitIndex: 1 });
    const result = step(s2, installSnapshotInput(1, 2, [3, 2], [0, 5]), options);
    expect(log(result.server)).toBe('1 1 2 2');
    expect(effectsOf(result, 'apply').map(({ index }) => index)).toEqual([2, 3]);
    expect(effectsOf(result, 'restore')).toEqual([]);
    expect(result.server.volatile).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    // The first part is enough to know it.
    expect(messagesOf(result)).toMatchObject([{ lastIncludedIndex: 3, installed: true }]);
  });

  test('SN-8: any other log goes, and the state machine becomes that of the snapshot', () => {
    for (const held of ['', '1 1', '1 1 1 1 1 1', '[2:1] 1 1']) {
      const s2 = follower({ id: 2, term: 3, log: held, commitIndex: held === '' ? 0 : 2 });
      const result = step(s2, installSnapshotInput(1, 3, [4, 2]), options);
      expect(log(result.server)).toBe('[4:2]');
      expect(result.server.volatile).toMatchObject({ commitIndex: 4, lastApplied: 4 });
      expect(effectsOf(result, 'restore')).toEqual([{ type: 'restore', snapshot: snapshotAt(4, 2) }]);
    }
  });

  test('PS-3, SN-8: that it is installed is said when the disk has it; that a part has come needs no disk', () => {
    const s2 = follower({ id: 2 });
    const after = (end?: number) =>
      effectsOf(step(s2, installSnapshotInput(1, 1, [4, 1], [0, end ?? Infinity]), options), 'send').map(
        (sent) => sent.after,
      );
    expect([after(), after(5)]).toEqual([[1], [0]]);
  });
});

describe('living with it', () => {
  test('SN-9: at the snapshot’s last entry its term decides; below it everything matches', () => {
    const s2 = follower({ id: 2, term: 2, leaderId: 1, log: '[3:1] 2', commitIndex: 3 });
    const matched = (entries: string, first: number) => {
      const result = step(s2, appendEntriesInput(1, 2, entries, { first }), options);
      return [log(result.server), messagesOf(result)[0]];
    };
    expect(matched('1 1 1 2 2', 4)).toMatchObject(['[3:1] 2 2', { success: true, matchIndex: 5 }]);
    expect(matched('1 2 2 2 2', 4)).toMatchObject(['[3:1] 2', { success: false }]);
    // A request that begins below: with nothing new, and with entries that reach beyond.
    expect(matched('1 1 1', 2)).toMatchObject(['[3:1] 2', { success: true, matchIndex: 3 }]);
    expect(matched('1 1', 3)).toMatchObject(['[3:1] 2', { success: true, matchIndex: 2 }]);
    expect(matched('1 1 1 2 2 2', 2)).toMatchObject(['[3:1] 2 2 2', { success: true, matchIndex: 6 }]);
    expect(matched('1 1 1 1', 2)).toMatchObject(['[3:1] 1', { success: true, matchIndex: 4 }]);
  });

  test('SN-1, PS-4: a server starts with its snapshot, all of which is committed and applied', () => {
    const s1 = follower({ term: 2, log: '[3:1] 2', commitIndex: 4 });
    const result = step(s1, { type: 'restart' }, options);
    expect(result.effects).toEqual([
      { type: 'restore', snapshot: snapshotAt(3, 1) },
      { type: 'setTimer', timer: 'election' },
    ]);
    expect(result.server.volatile).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    expect(result.server.persistent.log).toBe(s1.persistent.log);
  });

  test('SN-3, SN-8, LR-3: who was away for ten writes gets eight by snapshot and two as entries', () => {
    const cluster = new Cluster({ servers: 3 });
    cluster.elect(1, 2);
    cluster.take((sent) => sent.to === 3);
    for (let i = 0; i < 10; i++) cluster.client(1);
    cluster.talk(1, 2);
    cluster.take(() => true);
    cluster.compact(1, 8);
    cluster.heartbeat(1);
    expect(cluster.inFlight.filter(isSnapshot)).toMatchObject([{ to: 3, message: { lastIncludedIndex: 8 } }]);
    cluster.settle();
    expect(cluster.log(3)).toBe('[8:1] 1 1');
    expect(cluster.applied[3]).toEqual(cluster.applied[1]);
    expect([...cluster.oracle.broken]).toEqual([]);
  });

  test('a log that is drawn reads as it was drawn', () => {
    for (const drawn of ['', '1 1 4', '[3:2]', '[3:2] 2 4']) expect(termsOf(logOf(drawn))).toBe(drawn);
  });
});
