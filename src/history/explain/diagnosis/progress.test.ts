import { describe, expect, test } from 'vitest';
import { MS } from '../../../sim/util/time.ts';
import { advance, createHistory, type History, issueCommand, stepEvent } from '../../index.ts';
import { defaultRun, messagesInFlight, nodeOf, type Run } from '../../../sim/index.ts';
import { leaderOf, runWith } from '../../../sim/testing/fixtures.ts';
import { explain } from '../index.ts';
import type { Diagnosis, MissingCopy } from '../types.ts';

type NoLeader = Extract<Diagnosis, { kind: 'noLeader' }>;

const ALL = [1, 2, 3, 4, 5];

function settled(run: Run = defaultRun(1)): { history: History; leader: number; others: number[] } {
  const history = createHistory(run);
  advance(history, 1000 * MS);
  const leader = leaderOf(history.world);
  return { history, leader, others: ALL.filter((id) => id !== leader) };
}

function write(history: History, target: number): void {
  issueCommand(history, 'write', { op: 'set', key: 'x', value: '1', target });
}

function wait(history: History, time: number): void {
  advance(history, history.world.now + time);
}

/** The newest message of each way arrives. */
function deliver(history: History, ...ways: readonly (readonly [number, number])[]): void {
  for (const [from, to] of ways) {
    const found = messagesInFlight(history.world).findLast((one) => one.from === from && one.to === to)!;
    issueCommand(history, 'deliver', { message: found.id });
  }
}

const leaderIn = ({ world }: History, term: number): number =>
  world.nodes.find(({ server: { persistent, volatile } }) => {
    return volatile.role.name === 'leader' && persistent.currentTerm === term;
  })!.id;

/** What is missing for the last entry of a server's log. */
function missingAt(history: History, server: number): Diagnosis | null {
  const { log } = nodeOf(history.world, server).server.persistent;
  const { index, term } = log.entries[log.length - 1]!;
  return explain(history, { about: 'entry', server, index, term }).diagnosis;
}

describe('an entry that is not committed', () => {
  test('in a minority: whose acknowledgements are missing, and why', () => {
    const { history, leader, others } = settled();
    const [near, down, far] = others as [number, number, number];
    issueCommand(history, 'crash', { server: down });
    issueCommand(history, 'partition', { sides: [[leader, near, down]] });
    write(history, leader);
    wait(history, 60 * MS);
    const cutOff = { because: 'cut', at: Infinity };
    expect(missingAt(history, leader)).toEqual({
      kind: 'notCommitted',
      index: 2,
      term: 1,
      copies: 2,
      needed: 3,
      everywhere: false,
      leader,
      leaderTerm: 1,
      blocked: 'unreached',
      own: 0,
      missing: [
        { server: down, because: 'down', at: Infinity },
        ...others.filter((id) => id >= far).map((server) => ({ server, ...cutOff })),
      ].sort((a, b) => a.server - b.server),
    });
  });

  test('in a minority, where one that confirmed has crashed: one more answer is enough', () => {
    const { history, leader, others } = settled();
    const [near, far, ...down] = others as [number, number, number, number];
    for (const server of down) issueCommand(history, 'crash', { server });
    issueCommand(history, 'cut', { a: leader, b: far });
    write(history, leader);
    wait(history, 60 * MS);
    issueCommand(history, 'crash', { server: near });
    expect(missingAt(history, leader)).toMatchObject({ copies: 2, blocked: 'unreached' });
    issueCommand(history, 'healAll', {});
    expect(missingAt(history, leader)).toMatchObject({ copies: 2, blocked: '' });
    wait(history, 100 * MS);
    expect(missingAt(history, leader)).toBeNull();
  });

  test('step by step: the request, the disk, the answer, each with its time', () => {
    const { history, leader, others } = settled(runWith({ latency: 20 * MS, jitter: 0, diskLatency: 4 * MS }));
    const [one] = others as [number];
    write(history, leader);
    const reasons: string[] = [];
    while (missingAt(history, leader)?.kind !== 'notCommitted') stepEvent(history);
    for (let absence = missingAt(history, leader); absence?.kind === 'notCommitted';) {
      const { because, at } = absence.missing.find(({ server }) => server === one) ?? { because: '', at: 0 };
      if (because !== reasons.at(-1)) reasons.push(because);
      if (because !== '') expect(at).toBeGreaterThanOrEqual(history.world.now);
      expect(absence.blocked).toBe('');
      stepEvent(history);
      absence = missingAt(history, leader);
    }
    expect(reasons.filter(Boolean)).toEqual(['onItsWay', 'writing', 'answerOnItsWay']);
  });

  test('the leader’s own disk counts like everybody’s', () => {
    const { history, leader } = settled(runWith({ diskLatency: 50 * MS, heartbeatInterval: 20 * MS }));
    write(history, leader);
    while (nodeOf(history.world, leader).writes.length === 0) stepEvent(history);
    const absence = missingAt(history, leader);
    const { dueAt } = nodeOf(history.world, leader).writes[0]!;
    expect(absence).toMatchObject({
      copies: 0,
      missing: expect.arrayContaining([{ server: leader, because: 'writing', at: dueAt }]),
    });
  });

  test.each([
    ['pause', 'paused'],
    ['crash', 'down'],
  ] as const)('%s', (name, because) => {
    const { history, leader, others } = settled();
    for (const server of others.slice(0, 3)) issueCommand(history, name, { server });
    write(history, leader);
    wait(history, 60 * MS);
    const absence = missingAt(history, leader);
    expect(absence).toMatchObject({ blocked: 'unreached', copies: 2 });
    expect(absence!.kind === 'notCommitted' && absence!.missing.map((missing) => missing.because)).toEqual(
      Array(3).fill(because),
    );
  });

  test('what was lost will be sent again', () => {
    const { history, leader, others } = settled();
    write(history, leader);
    while (nodeOf(history.world, leader).server.persistent.log.length < 2) stepEvent(history);
    for (const { id, from } of messagesInFlight(history.world)) {
      if (from === leader) issueCommand(history, 'drop', { message: id });
    }
    const absence = missingAt(history, leader);
    expect(absence).toMatchObject({ missing: others.map((server) => ({ server, because: 'lost', at: Infinity })) });
  });

  test('what a disk lost after it was confirmed is not sent again', () => {
    const { history, leader, others } = settled();
    const [empty] = others as [number];
    issueCommand(history, 'crash', { server: empty });
    issueCommand(history, 'restart', { server: empty, lose: 'all' });
    wait(history, 100 * MS);
    write(history, leader);
    while (missingAt(history, leader)?.kind !== 'notCommitted') stepEvent(history);
    expect(missingAt(history, leader)).toMatchObject({
      missing: expect.arrayContaining([{ server: empty, because: 'lacksConfirmed', at: Infinity }]),
    });
    wait(history, 1000 * MS);
    expect(nodeOf(history.world, empty).server.persistent.log.length).toBe(0);
  });

  test('an answer that waits at a leader that stands still is not lost', () => {
    const { history, leader } = settled(runWith({ latency: 20 * MS, jitter: 0 }));
    write(history, leader);
    wait(history, 45 * MS);
    issueCommand(history, 'pause', { server: leader });
    wait(history, 60 * MS);
    const answers = (at: number) => ({
      ...{ kind: 'commitUnknown', leader, blocked: 'answers' },
      missing: expect.arrayContaining([expect.objectContaining({ because: 'answerOnItsWay', at })]),
    });
    expect(missingAt(history, leader)).toMatchObject(answers(Infinity));
    issueCommand(history, 'resume', { server: leader });
    expect(missingAt(history, leader)).toMatchObject(answers(history.world.now));
  });

  /** S3's disk still holds the entries of term 1 that the leader's replace. */
  test('what is written over an older entry is being written, not lost', () => {
    const initial = [1, 2, 3].map((id) => ({ id, currentTerm: 2, votedFor: 0, log: id < 3 ? [1, 2] : [1, 1, 1] }));
    const history = createHistory({ ...runWith({ diskLatency: 50 * MS }, 3), initial });
    const third = nodeOf(history.world, 3);
    const termAtTwo = () => third.server.persistent.log.entries[1]!.term;
    while (termAtTwo() === 1) stepEvent(history);
    expect(third.durable.log.entries[1]!.term).toBe(1);
    expect(missingAt(history, leaderOf(history.world))).toMatchObject({
      missing: expect.arrayContaining([{ server: 3, because: 'writing', at: third.writes.at(-1)!.dueAt }]),
    });
  });

  test('the first round of a new leader is on its way to whoever holds the entry already', () => {
    const run = defaultRun(1);
    const initial = [1, 2].map((id) => ({ id, currentTerm: 1, votedFor: 0, log: [1, 1] }));
    const history = createHistory({ ...run, initial, options: { ...run.options, noop: false } });
    while (leaderOf(history.world) === 0) stepEvent(history);
    const leader = leaderOf(history.world);
    const other = 3 - leader;
    expect(missingAt(history, leader)).toMatchObject({
      missing: expect.arrayContaining([expect.objectContaining({ server: other, because: 'onItsWay' })]),
    });
  });

  /** Figure 8 (c): S1 leads term 4, and entry 2 of term 2 lies on S1, S2 and S3. */
  test('of an older term on a majority: it waits for an entry of the leader’s own (CM-1)', () => {
    const initial = ALL.map((id) => ({
      id,
      currentTerm: id === 5 ? 3 : 2,
      votedFor: id === 5 ? 5 : 0,
      log: id <= 3 ? [1, 2] : id === 5 ? [1, 3] : [1],
    }));
    const run = { ...defaultRun(1), initial };
    const history = createHistory({ ...run, options: { ...run.options, noop: false } });
    wait(history, 1 * MS);
    for (const server of [4, 5]) issueCommand(history, 'crash', { server });
    while (leaderOf(history.world) === 0) stepEvent(history);
    wait(history, 100 * MS);
    const leader = leaderOf(history.world);
    expect(explain(history, { about: 'entry', server: 3, index: 2, term: 2 }).diagnosis).toMatchObject({
      kind: 'notCommitted',
      copies: 3,
      needed: 3,
      leader,
      blocked: 'olderTerm',
      own: 0,
      // Its copies are enough, so nobody's is missing.
      missing: [],
    });
    write(history, leader);
    expect(explain(history, { about: 'entry', server: 3, index: 2, term: 2 }).diagnosis).toMatchObject({
      blocked: 'olderTerm',
    });
  });

  test('of an older term on a majority, where that rule is off: no copy is missing', () => {
    const run = defaultRun(1, 3);
    const initial = [1, 2, 3].map((id) => ({ id, currentTerm: 2, votedFor: 0, log: [1, 2] }));
    const options = { ...run.options, noop: false, unsafe: ['commitsByCount'] as const };
    const history = createHistory({ ...run, initial, options });
    const knowing = () => history.world.nodes.find(({ server }) => server.volatile.commitIndex === 2)?.id ?? 0;
    while (knowing() === 0) stepEvent(history);
    const leader = knowing();
    const absence = { kind: 'notCommitted', copies: 3, leader, blocked: 'ruleOff', missing: [] };
    expect(missingAt(history, (leader % 3) + 1)).toMatchObject(absence);
  });

  test('committed by the leader before, and unknown to a new one: it waits for an entry of its own, not for answers', () => {
    const run = runWith({ jitter: 0 });
    const history = createHistory({ ...run, options: { ...run.options, noop: false } });
    wait(history, 1000 * MS);
    const first = leaderOf(history.world);
    write(history, first);
    while (nodeOf(history.world, first).server.volatile.commitIndex < 1) stepEvent(history);
    issueCommand(history, 'crash', { server: first });
    wait(history, 800 * MS);
    const leader = leaderOf(history.world);
    const waits = { kind: 'commitUnknown', leader, leaderTerm: 2, term: 1, blocked: 'olderTerm', own: 0, missing: [] };
    for (const server of ALL.filter((id) => id !== first)) expect(missingAt(history, server)).toMatchObject(waits);
    write(history, leader);
    wait(history, 200 * MS);
    expect(missingAt(history, leader)).toBeNull();
  });

  test('of a crashed leader: what arrived, what was lost, and who was never told', () => {
    const run = runWith({ jitter: 0 }, 3);
    const history = createHistory({ ...run, options: { ...run.options, noop: false } });
    wait(history, 1000 * MS);
    const leader = leaderOf(history.world);
    const [near, far] = [1, 2, 3].filter((id) => id !== leader) as [number, number];
    write(history, leader);
    const sentFar = () =>
      messagesInFlight(history.world).find(
        ({ to, body }) => to === far && body.type === 'AppendEntriesRequest' && body.entries.length > 0,
      );
    while (sentFar() === undefined) stepEvent(history);
    issueCommand(history, 'drop', { message: sentFar()!.id });
    while (nodeOf(history.world, near).server.persistent.log.length === 0) stepEvent(history);
    issueCommand(history, 'crash', { server: leader });
    expect(missingAt(history, near)).toMatchObject({
      ...{ kind: 'commitUnknown', leader: 0, blocked: 'noLeader' },
      missing: [
        { server: near, because: 'untold' },
        { server: far, because: 'lost' },
      ],
    });
  });

  test('of a deposed leader: what is on its way to a server in a newer term will not be accepted', () => {
    const run = defaultRun(1);
    const history = createHistory({ ...run, options: { ...run.options, noop: false }, clock: 'manual' });
    advance(history, MS);
    issueCommand(history, 'timeout', { server: 1 });
    deliver(history, [1, 2], [1, 3], [2, 1], [3, 1]);
    write(history, 1);
    deliver(history, [0, 1]);
    issueCommand(history, 'timeout', { server: 3 });
    deliver(history, [3, 4], [3, 5], [4, 3], [5, 3]);
    expect(missingAt(history, 1)).toMatchObject({
      ...{ blocked: 'leaderLacksIt', leader: 3 },
      missing: [{ because: 'onItsWay' }, ...[3, 4, 5].map((server) => ({ server, because: 'refused' }))],
    });
  });

  test('the leader does not hold it, and commits another in its place', () => {
    const run = defaultRun(1);
    const { history, leader } = settled({ ...run, options: { ...run.options, noop: false } });
    issueCommand(history, 'partition', { sides: [[leader]] });
    write(history, leader);
    wait(history, 800 * MS);
    expect(missingAt(history, leader)).toMatchObject({ index: 1, term: 1, copies: 1, blocked: 'leaderLacksIt' });
    write(history, leaderIn(history, 2));
    wait(history, 100 * MS);
    expect(missingAt(history, leader)).toEqual({ kind: 'superseded', index: 1, term: 1, other: 1, stays: false });
    write(history, leader);
    wait(history, 20 * MS);
    expect(missingAt(history, leader)).toEqual({ kind: 'superseded', index: 2, term: 1, other: 1, stays: false });
  });

  test('disks have lost the one that was committed: it may stay, and never should have come', () => {
    const { history, leader, others } = settled();
    issueCommand(history, 'crash', { server: leader });
    for (const server of others) {
      issueCommand(history, 'crash', { server });
      issueCommand(history, 'restart', { server, lose: 'all' });
    }
    wait(history, 800 * MS);
    const { diagnosis } = explain(history, { about: 'entry', server: leader, index: 1, term: 2 });
    expect(diagnosis).toEqual({ kind: 'superseded', index: 1, term: 2, other: 1, stays: true });
  });

  test('nobody leads', () => {
    const { history, leader, others } = settled();
    issueCommand(history, 'partition', { sides: [[leader]] });
    write(history, leader);
    wait(history, 60 * MS);
    issueCommand(history, 'crash', { server: leader });
    const absence = missingAt(history, leader);
    expect(absence).toMatchObject({ leader: 0, leaderTerm: 0, blocked: 'noLeader', copies: 1 });
    expect(absence!.kind === 'notCommitted' && absence!.missing.map(({ server }) => server)).toEqual(others);
  });
});

describe('an entry that is committed, but this server does not know', () => {
  test('the answer that tells the leader, then the round that tells the others', () => {
    const { history, leader, others } = settled(runWith({ latency: 20 * MS, jitter: 0 }));
    const [follower] = others as [number];
    write(history, leader);
    const told: string[] = [];
    for (let steps = 0; steps < 200; steps++) {
      stepEvent(history);
      if (nodeOf(history.world, follower).server.persistent.log.length < 2) continue;
      const absence = missingAt(history, follower);
      if (absence === null) break;
      if (absence.kind !== 'commitUnknown') continue;
      expect(absence).toMatchObject({ server: follower, index: 2, leader });
      const [{ because, at }] = absence.missing as [MissingCopy];
      expect(at).toBeLessThan(Infinity);
      if (told.at(-1) !== because) told.push(because);
    }
    expect(told).toEqual(['answerOnItsWay', 'nextRound', 'onItsWay']);
  });

  test('after a crash it has forgotten what it knew', () => {
    const { history } = settled();
    for (const name of ['crash', 'restart'] as const) for (const server of ALL) issueCommand(history, name, { server });
    for (const server of ALL)
      expect(missingAt(history, server)).toMatchObject({
        ...{ kind: 'commitUnknown', blocked: 'noLeader' },
        missing: [{ server, because: 'forgotten' }],
      });
  });

  test('a deposed leader that knows still tells its follower, and the new one waits for an entry of its own', () => {
    const run = defaultRun(1);
    const history = createHistory({ ...run, options: { ...run.options, noop: false }, clock: 'manual' });
    advance(history, MS);
    issueCommand(history, 'timeout', { server: 1 });
    deliver(history, [1, 3], [1, 4], [3, 1], [4, 1]);
    write(history, 1);
    deliver(history, [0, 1], [1, 2], [2, 1], [1, 3]);
    issueCommand(history, 'timeout', { server: 2 });
    deliver(history, [2, 4], [2, 5], [4, 2], [5, 2], [3, 1]);
    expect(missingAt(history, 2)).toMatchObject({ kind: 'commitUnknown', leader: 2, blocked: 'olderTerm' });
    expect(missingAt(history, 3)).toMatchObject({
      ...{ kind: 'commitUnknown', leader: 1, blocked: '' },
      missing: [{ server: 3, because: 'nextRound' }],
    });
  });

  test('a cut keeps the news from it', () => {
    const { history, leader, others } = settled();
    const [follower] = others as [number];
    write(history, leader);
    while (nodeOf(history.world, leader).server.volatile.commitIndex < 2) stepEvent(history);
    issueCommand(history, 'cutOneWay', { from: leader, to: follower });
    wait(history, 80 * MS);
    expect(missingAt(history, follower)).toMatchObject({
      kind: 'commitUnknown',
      missing: [{ server: follower, because: 'cut', at: Infinity }],
    });
    expect(missingAt(history, leader)).toBeNull();
  });
});

describe('no leader', () => {
  test('a crashed majority: who is left in which group, and who tries next', () => {
    const { history, leader, others } = settled();
    const left = others.slice(0, 2);
    for (const server of [leader, ...others.slice(2)]) issueCommand(history, 'crash', { server });
    const { diagnosis, event } = explain(history, { about: 'leader' });
    expect(event).toBeNull();
    expect(diagnosis).toMatchObject({ kind: 'noLeader', needed: 3, up: 2, most: 2, candidates: [] });
    const { next, at } = diagnosis as NoLeader;
    wait(history, at - history.world.now);
    const candidacy = explain(history, { about: 'role', server: next }).diagnosis;
    expect(candidacy).toMatchObject({ candidates: [{ server: next, term: 2, votes: 1 }] });
    const { missing } = (candidacy as NoLeader).candidates[0]!;
    expect(missing.map(({ server, because }) => [server, because])).toEqual(
      ALL.filter((id) => id !== next).map((id) => [id, left.includes(id) ? 'onItsWay' : 'down']),
    );
  });

  test('a leader that no majority hears leads nobody', () => {
    const { history, leader, others } = settled();
    issueCommand(history, 'partition', { sides: [[leader, others[0]!], [others[1]!, others[2]!], [others[3]!]] });
    const { diagnosis, event } = explain(history, { about: 'leader' });
    expect(event?.server).toBe(leader);
    expect(diagnosis).toMatchObject({ kind: 'noLeader', needed: 3, leader, leaderTerm: 1, up: 5, most: 2 });
    expect(explain(history, { about: 'role', server: leader }).diagnosis).toBeNull();
  });

  test('the next timer is not that of a server that hears its leader', () => {
    const { history, leader, others } = settled();
    const [near, ...far] = others as [number, number, number, number];
    issueCommand(history, 'partition', { sides: [[leader, near]] });
    const { next, at } = explain(history, { about: 'leader' }).diagnosis as NoLeader;
    wait(history, at - history.world.now);
    expect(nodeOf(history.world, next).server.volatile.role.name).toBe('candidate');
    expect(history.world.nodes.filter(({ server }) => server.persistent.currentTerm > 1)).toHaveLength(1);
    for (const server of far) issueCommand(history, 'crash', { server });
    expect(explain(history, { about: 'leader' }).diagnosis).toMatchObject({ leader, next: 0, at: Infinity });
  });

  test('a split vote: who has voted for somebody else, and whose log is ahead', () => {
    const history = createHistory({
      ...defaultRun(1, 3),
      clock: 'manual',
      initial: [{ id: 3, currentTerm: 1, votedFor: 0, log: [1] }],
    });
    advance(history, 0);
    for (const server of [1, 2]) issueCommand(history, 'timeout', { server });
    const { candidates, next, at, manual } = explain(history, { about: 'leader' }).diagnosis as NoLeader;
    expect(candidates).toEqual([
      {
        server: 1,
        isPreVote: false,
        term: 1,
        votes: 1,
        needed: 2,
        mayWin: false,
        missing: [
          { server: 2, because: 'votedFor', at: Infinity, votedFor: 2, leader: 0 },
          { server: 3, because: 'log', at: Infinity, votedFor: 0, leader: 0 },
        ],
      },
      {
        server: 2,
        isPreVote: false,
        term: 1,
        votes: 1,
        needed: 2,
        mayWin: false,
        missing: [
          { server: 1, because: 'votedFor', at: Infinity, votedFor: 1, leader: 0 },
          { server: 3, because: 'log', at: Infinity, votedFor: 0, leader: 0 },
        ],
      },
    ]);
    // By hand no timer ends before it is told to.
    expect([next, at, manual]).toEqual([0, Infinity, true]);
  });

  test('where votes, logs and half of the servers are asked for otherwise, what is missing is told by that', () => {
    const start = defaultRun(1, 4);
    const history = createHistory({
      ...start,
      clock: 'manual',
      initial: [{ id: 3, currentTerm: 1, votedFor: 0, log: [1] }],
      options: { ...start.options, unsafe: ['votesTwice', 'votesForAnyLog', 'halfIsEnough'] },
    });
    advance(history, 0);
    for (const server of [1, 2]) issueCommand(history, 'timeout', { server });
    const { needed, candidates } = explain(history, { about: 'leader' }).diagnosis as NoLeader;
    expect(needed).toBe(2);
    const missing = candidates.flatMap((candidate) => candidate.missing.map(({ because }) => because));
    expect(new Set(missing)).toEqual(new Set(['onItsWay']));
  });

  test('a log that is up-to-date is not called behind where that rule is off', () => {
    const start = defaultRun(1, 3);
    const options = { ...start.options, unsafe: ['wantsLongerLog'] as const };
    const history = createHistory({ ...start, clock: 'manual', options });
    advance(history, 0);
    issueCommand(history, 'timeout', { server: 1 });
    const { candidates } = explain(history, { about: 'leader' }).diagnosis as NoLeader;
    expect(candidates[0]!.missing.map(({ because }) => because)).toEqual(['logRuleOff', 'logRuleOff']);
  });

  test('votes that are given and do not get back, where links are cut one way', () => {
    const { history, leader, others } = settled(defaultRun(1, 3));
    const deaf = others.find((id) => id <= 3)!;
    const rest = [1, 2, 3].filter((id) => id !== deaf);
    for (const from of rest) issueCommand(history, 'cutOneWay', { from, to: deaf });
    issueCommand(history, 'timeout', { server: deaf });
    wait(history, 15 * MS);
    expect(leader).toBeGreaterThan(0);
    expect(explain(history, { about: 'role', server: deaf }).diagnosis).toMatchObject({
      candidates: [{ server: deaf, votes: 1, missing: rest.map((server) => ({ server, because: 'votedUnheard' })) }],
    });
  });

  test('disks that take longer than the timers wait', () => {
    const history = createHistory(runWith({ diskLatency: 200 * MS }));
    wait(history, 5000 * MS);
    expect(explain(history, { about: 'leader' }).diagnosis).toMatchObject({
      slow: { round: 420 * MS, shortest: 150 * MS, longest: 300 * MS },
    });
  });

  test('somebody leads a majority', () => {
    const { history, leader } = settled();
    const { diagnosis, event } = explain(history, { about: 'leader' });
    expect([diagnosis, event?.server]).toEqual([null, leader]);
  });
});
