/** Why somebody is elected, resigns or is ignored, with PreVote, CheckQuorum, loyal voters and transfers. */
import { describe, expect, test } from 'vitest';
import { MS } from '../../sim/util/time.ts';
import { advance, createHistory, type History, issueCommand } from '../index.ts';
import { defaultRun, type RunOptions } from '../../sim/index.ts';
import { leaderOf } from '../../sim/testing/fixtures.ts';
import { summarizeCauses, stepUntil } from '../testing/explanations.ts';
import { explain } from './index.ts';
import type { Diagnosis } from './types.ts';

const ETCD = { preVote: true, checkQuorum: true, stickiness: true };

function settled(options: Partial<RunOptions>) {
  const run = defaultRun(1);
  const history = createHistory({ ...run, options: { ...run.options, ...options } });
  advance(history, 1000 * MS);
  const leader = leaderOf(history.world);
  return { history, leader, others: [1, 2, 3, 4, 5].filter((id) => id !== leader) as [number, number, number, number] };
}

const story = (history: History, event: number): string[] =>
  summarizeCauses(explain(history, { about: 'event', event }));
const wait = (history: History, time: number) => advance(history, history.world.now + time);

describe('the story', () => {
  test('of an election that is asked about first', () => {
    const { history, leader } = settled(ETCD);
    issueCommand(history, 'partition', { sides: [[leader]] });
    const asks = stepUntil(history, 'asksFirst', ({ server }) => server !== leader);
    const s = asks.server;
    expect(story(history, asks.id)).toEqual(['partition: silence', `S${s} asksFirst: self`]);
    const starts = stepUntil(history, 'startsElection');
    expect(story(history, starts.id)).toEqual([
      'partition: silence',
      `S${s} asksFirst: message`,
      `S${starts.envelope!.from} wouldVote: message`,
      `S${s} startsElection: self`,
    ]);
  });

  test('of a leader that steps down because answers stay away: all that keeps them away', () => {
    const { history, leader, others } = settled({ preVote: true, checkQuorum: true });
    const [down, cut, ...near] = others;
    issueCommand(history, 'crash', { server: down });
    issueCommand(history, 'cut', { a: leader, b: cut });
    wait(history, 400 * MS);
    issueCommand(history, 'cutOneWay', { from: near[0], to: leader });
    const { id } = stepUntil(history, 'resigns');
    expect(story(history, id)).toEqual([
      `S${down} crash: state`,
      'cut: state',
      'cutOneWay: silence',
      `S${leader} resigns: self`,
    ]);
  });

  test('of a resignation leaves out what was healed before the last check', () => {
    const { history, leader, others } = settled({ preVote: true, checkQuorum: true });
    issueCommand(history, 'partition', { sides: [[leader]] });
    wait(history, 20 * MS);
    issueCommand(history, 'healAll', {});
    wait(history, 400 * MS);
    for (const server of others.slice(0, 3)) issueCommand(history, 'pause', { server });
    const { id } = stepUntil(history, 'resigns');
    expect(story(history, id)).toEqual([
      ...others.slice(0, 2).map((server) => `S${server} pause: state`),
      `S${others[2]} pause: silence`,
      `S${leader} resigns: self`,
    ]);
  });

  test('of a voter that does not answer: it has just heard its leader', () => {
    const { history, leader, others } = settled(ETCD);
    const [deaf] = others;
    issueCommand(history, 'cutOneWay', { from: leader, to: deaf });
    const { id, server } = stepUntil(history, 'staysLoyal', (event) => event.server !== leader);
    expect(story(history, id)).toEqual([
      `S${leader} sendsHeartbeats: message`,
      `S${server} hearsHeartbeat: state`,
      `S${deaf} asksFirst: message`,
      `S${server} staysLoyal: self`,
    ]);
  });

  test('of an election that the leader has asked for, and of a client that it turns away meanwhile', () => {
    const { history, leader, others } = settled(ETCD);
    const [to] = others;
    issueCommand(history, 'transfer', { server: leader, to });
    issueCommand(history, 'write', { op: 'set', key: 'x', value: '1', target: leader });
    const away = stepUntil(history, 'redirectsClient');
    expect(story(history, away.id)).toEqual([
      `S${leader} transfer: state`,
      'write: act',
      `S${leader} redirectsClient: self`,
    ]);
    const { id } = stepUntil(history, 'becomesLeader');
    expect(story(history, id).slice(0, 2)).toEqual([`S${leader} transfer: message`, `S${to} startsElection: message`]);
  });

  test('of a transfer that comes to nothing', () => {
    const { history, leader, others } = settled({});
    const [to] = others;
    issueCommand(history, 'pause', { server: to });
    issueCommand(history, 'transfer', { server: leader, to });
    const { id } = stepUntil(history, 'leadsOn');
    expect(story(history, id)).toEqual([`S${leader} transfer: timer`, `S${leader} leadsOn: self`]);
  });
});

describe('what is missing', () => {
  test('where a leader takes no commands: its successor’s log, then its election', () => {
    const { history, leader, others } = settled(ETCD);
    const [to] = others;
    issueCommand(history, 'cut', { a: leader, b: to });
    issueCommand(history, 'write', { op: 'set', key: 'x', value: '1', target: leader });
    wait(history, 40 * MS);
    issueCommand(history, 'transfer', { server: leader, to });
    const absence = () => explain(history, { about: 'role', server: leader }).diagnosis;
    const handsOver = { kind: 'handsOver', leader, to, at: history.world.nodes[leader - 1]!.election.deadline };
    expect(absence()).toEqual({ ...handsOver, missing: { server: to, because: 'cut', at: Infinity } });
    issueCommand(history, 'healAll', {});
    stepUntil(history, 'letsLead');
    expect(absence()).toEqual({ ...handsOver, missing: null });
    stepUntil(history, 'becomesLeader');
    expect(absence()).toBeNull();
  });

  test('where one that hears no leader is not elected: all others hear theirs', () => {
    for (const options of [ETCD, { preVote: true }]) {
      const { history, leader, others } = settled(options);
      const [deaf, ...near] = others;
      issueCommand(history, 'cutOneWay', { from: leader, to: deaf });
      stepUntil(history, 'asksFirst');
      wait(history, 30 * MS);
      const { diagnosis } = explain(history, { about: 'role', server: deaf });
      const loyal = { because: 'sticky', at: Infinity, votedFor: 0, leader };
      expect(diagnosis).toMatchObject({ kind: 'noLeader', leader, stickyVoters: [] });
      expect((diagnosis as Extract<Diagnosis, { kind: 'noLeader' }>).candidates).toEqual([
        {
          ...{ server: deaf, isPreVote: true, term: 2, votes: 1, needed: 3, mayWin: false },
          missing: [leader, ...near].sort((a, b) => a - b).map((server) => ({ server, ...loyal })),
        },
      ]);
      expect(explain(history, { about: 'leader' }).diagnosis).toBeNull();
    }
  });

  /** Scenario 18b: S2 still hears the leader that can commit nothing, and refuses the others. */
  test('where a leader that nobody answers is in the way, unless it checks for answers', () => {
    const { history, leader, others } = settled({ preVote: true });
    const [hears, one, two, down] = others;
    issueCommand(history, 'crash', { server: down });
    for (const b of [one, two]) issueCommand(history, 'cut', { a: leader, b });
    wait(history, 1500 * MS);
    const absence = () => explain(history, { about: 'leader' }).diagnosis;
    expect(absence()).toMatchObject({ kind: 'noLeader', leader, stickyVoters: [hears], checksQuorum: 'off' });
    const { candidates } = absence() as Extract<Diagnosis, { kind: 'noLeader' }>;
    expect(candidates.map(({ server, votes }) => [server, votes])).toEqual([one, two].map((id) => [id, 2]));
    issueCommand(history, 'setOption', { option: 'checkQuorum', state: 'on' });
    expect(absence()).toMatchObject({ checksQuorum: 'on' });
    wait(history, 1000 * MS);
    expect(absence()).toBeNull();
  });

  test('where such a leader will step down all the same: somebody it reaches is in a newer term', () => {
    const { history, leader, others } = settled({ stickiness: true });
    const [one, two, ...down] = others;
    for (const server of down) issueCommand(history, 'crash', { server });
    expect(explain(history, { about: 'leader' }).diagnosis).toBeNull();
    issueCommand(history, 'cut', { a: leader, b: two! });
    expect(explain(history, { about: 'leader' }).diagnosis).toMatchObject({
      leader,
      stickyVoters: [one],
      checksQuorum: 'off',
    });
    issueCommand(history, 'healAll', {});
    issueCommand(history, 'timeout', { server: two! });
    expect(explain(history, { about: 'leader' }).diagnosis).toMatchObject({
      stickyVoters: [one],
      checksQuorum: 'newerTerm',
    });
    wait(history, 100 * MS);
    expect(leaderOf(history.world)).not.toBe(leader);
  });
});
