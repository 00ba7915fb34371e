/** Why the members are as they are, asked at moments that are set up for it. */
import { describe, expect, test } from 'vitest';
import type { ServerId } from '../../../raft/core/types.ts';
import { MS } from '../../../sim/util/time.ts';
import { advance, createHistory, type History, issueCommand } from '../../index.ts';
import { defaultRun, messagesInFlight, type RunOptions } from '../../../sim/index.ts';
import { leaderOf } from '../../../sim/testing/fixtures.ts';
import { explain } from '../index.ts';

/** S1 leads three servers, and everybody knows. */
function led(options: Partial<RunOptions> = {}): History {
  const run = defaultRun(1, 3);
  const history = createHistory({ ...run, options: { ...run.options, ...options } });
  advance(history, 0);
  issueCommand(history, 'timeout', { server: 1 });
  advance(history, 100 * MS);
  expect(leaderOf(history.world)).toBe(1);
  return history;
}

const goOn = (history: History, milliseconds: number) => advance(history, history.world.now + milliseconds * MS);
const absenceOf = (history: History, question: Parameters<typeof explain>[1]) => explain(history, question).diagnosis;
const voter = (server: ServerId) => ({ about: 'voter', server }) as const;

describe('why the members have not changed', () => {
  test('an abort names only the new server that stalled', () => {
    const history = led();
    issueCommand(history, 'changeMembers', { voters: [1, 2, 3, 4, 5], learners: [], leader: 0 });
    issueCommand(history, 'crash', { server: 5 });
    goOn(history, 400);
    const { event } = explain(history, { about: 'change' });
    expect(event!.happenings[0]).toMatchObject({ what: 'givesUpChange', servers: [5], silent: true });
  });

  test('a future voter catches up, until it does not answer and all is given up', () => {
    const history = led();
    issueCommand(history, 'addServer', { as: 'voter', leader: 0 });
    const wait = { leader: 1, rule: 'MC-7', index: 1, round: 1, servers: [4] };
    expect(absenceOf(history, { about: 'change' })).toMatchObject({ kind: 'changePending', wait });
    expect(absenceOf(history, voter(4))).toMatchObject({ kind: 'noVoter', as: 'newcomer', wait, disturbs: '' });
    issueCommand(history, 'crash', { server: 4 });
    goOn(history, 400);
    const { diagnosis, event } = explain(history, { about: 'change' });
    expect(diagnosis).toBeNull();
    expect(event!.happenings[0]).toMatchObject({ what: 'givesUpChange', servers: [4], silent: true });
  });

  test('the last change is not committed, and who keeps it', () => {
    const history = led();
    issueCommand(history, 'partition', { sides: [[1]] });
    issueCommand(history, 'removeServer', { server: 3, leader: 0 });
    expect(absenceOf(history, { about: 'change' })).toMatchObject({ wait: { rule: 'MC-3', index: 2 } });
    issueCommand(history, 'removeServer', { server: 2, leader: 0 });
    expect(absenceOf(history, { about: 'change' })).toMatchObject({
      wait: { rule: 'MC-4', index: 2, missing: [{ server: 2, because: 'cut' }] },
    });
  });

  test('the leader has committed nothing of its own term, or is handing over', () => {
    const early = led({ noop: false });
    issueCommand(early, 'removeServer', { server: 3, leader: 0 });
    expect(absenceOf(early, { about: 'change' })).toMatchObject({ wait: { rule: 'MC-5', index: 0, missing: [] } });
    const leaving = led();
    issueCommand(leaving, 'cutOneWay', { from: 1, to: 2 });
    issueCommand(leaving, 'transfer', { server: 1, to: 2 });
    issueCommand(leaving, 'removeServer', { server: 3, leader: 0 });
    expect(absenceOf(leaving, { about: 'change' })).toMatchObject({ wait: { rule: 'LT-1' } });
  });

  test('old and new members must both agree', () => {
    const history = led();
    issueCommand(history, 'changeMembers', { voters: [1], learners: [], leader: 0 });
    expect(absenceOf(history, { about: 'change' })).toMatchObject({ wait: { rule: 'JC-1', index: 2 } });
    goOn(history, 200);
    expect(absenceOf(history, { about: 'change' })).toBeNull();
  });
});

describe('why a server does not count', () => {
  test('it is a learner', () => {
    const history = led();
    issueCommand(history, 'addServer', { as: 'learner', leader: 0 });
    goOn(history, 200);
    expect(absenceOf(history, voter(4))).toEqual({
      kind: 'noVoter',
      ...{ server: 4, as: 'learner', wait: null, disturbs: '' },
    });
    expect(absenceOf(history, voter(2))).toBeNull();
  });

  test.each([
    [{}, 'deposes'],
    [{ checkQuorum: true, stickiness: true }, 'ignored'],
  ])('it has been removed and was not told, so it disturbs the others (%j)', (options, disturbs) => {
    const history = led(options);
    issueCommand(history, 'cutOneWay', { from: 1, to: 3 });
    issueCommand(history, 'removeServer', { server: 3, leader: 0 });
    goOn(history, 50);
    issueCommand(history, 'healAll', {});
    expect(absenceOf(history, voter(3))).toMatchObject({ as: 'removed', disturbs });
    const { currentTerm } = history.world.nodes[0]!.server.persistent;
    goOn(history, 1500);
    // What sets its timer off is that it was removed.
    const { causes } = explain(history, { about: 'role', server: 3 });
    expect(causes[0]!.row.happenings.map(({ what }) => what)).toContain('changesMembers');
    const stays = history.world.nodes[0]!.server.persistent.currentTerm === currentTerm;
    expect(stays).toBe(disturbs === 'ignored');
  });
});

test('a server goes by other members than the leader while the entry is on its way', () => {
  const history = led();
  issueCommand(history, 'removeServer', { server: 3, leader: 0 });
  expect(messagesInFlight(history.world).some(({ to }) => to === 2)).toBe(true);
  expect(absenceOf(history, { about: 'members', server: 2 })).toMatchObject({
    kind: 'configurationDiffers',
    ...{ since: 0, leader: 1, leaderSince: 2, because: 'behind' },
    own: { voters: [1, 2, 3] },
    now: { voters: [1, 2] },
    missing: { server: 2, because: 'onItsWay' },
  });
  goOn(history, 100);
  expect(absenceOf(history, { about: 'members', server: 2 })).toBeNull();
  expect(absenceOf(history, { about: 'members', server: 3 })).toMatchObject({ because: 'removed', missing: null });
});

test('MC-10: a candidate that has been removed waits for the members alone, not for its own vote', () => {
  const history = led();
  issueCommand(history, 'partition', { sides: [[1]] });
  issueCommand(history, 'removeServer', { server: 1, leader: 0 });
  issueCommand(history, 'crash', { server: 1 });
  issueCommand(history, 'restart', { server: 1 });
  issueCommand(history, 'timeout', { server: 1 });
  goOn(history, 1);
  const { candidates } = explain(history, { about: 'leader' }).diagnosis as { candidates?: unknown };
  expect(candidates).toContainEqual(expect.objectContaining({ server: 1, votes: 0, needed: 2, isNonVoter: true }));
});
