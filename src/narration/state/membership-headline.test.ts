/** The headline while the members change: who decides is told, and nobody else is counted. */
import { expect, test } from 'vitest';
import type { Configuration, ServerId } from '../../raft/core/types.ts';
import { headlineOf } from './headline.ts';
import { candidate, cluster, server } from '../testing/clusters.ts';
import type { ClusterView, MembershipView } from './cluster-view.ts';

const members = (voters: readonly ServerId[], changes: Partial<Configuration> = {}): Configuration => ({
  voters,
  outgoing: [],
  learners: [],
  ...changes,
});

/** All servers go by the same members, which entry `index` names. */
const goBy = (
  now: Configuration,
  size: number,
  index = 0,
  change: MembershipView['change'] = null,
): MembershipView => ({
  now,
  goesBy: [-1, ...Array<number>(size).fill(0)],
  known: [{ index, configuration: now }],
  change,
});

const leader = (id: number, commitIndex = 0) =>
  server(id, { role: 'leader', currentTerm: 2, votedFor: id, commitIndex });
const followers = (...ids: readonly number[]) => ids.map((id) => server(id, { currentTerm: 2 }));
const say = (view: ClusterView) => {
  const { text, support } = headlineOf(view);
  return `${text}. ${support}`;
};

const BOTH = 'While the members change, the old and the new ones must both agree.';

test('an entry needs two majorities, and the one that it lacks is named', () => {
  const now = members([3, 4, 5], { outgoing: [1, 2, 3] });
  const told = (...logs: readonly string[]) =>
    say(cluster([leader(1, 1), ...followers(2, 3, 4, 5)], { members: goBy(now, 5, 2), logs }));
  expect(told('2 2', '2 2', '2 2', '2', '2')).toBe(`Entry 2 waits for a majority of the new members. ${BOTH}`);
  expect(told('2 2', '2', '2', '2 2', '2 2')).toBe(`Entry 2 waits for a majority of the old members. ${BOTH}`);
  expect(told('2 2', '2', '2', '2', '2')).toBe(`Entry 2 waits for two majorities. ${BOTH}`);
  expect(told('2 2', '2 2', '2 2', '2 2', '2')).toBe(
    'S1 leads term 2. Enough old and new members have entry 2, but S1 has not heard so yet.',
  );
});

test('learners and removed servers count for nothing', () => {
  const now = members([1, 2, 3], { learners: [4] });
  const servers = [leader(1), ...followers(2, 3, 4, 5)];
  const logs = ['2', '2', '', '2', '2'];
  expect(say(cluster(servers, { members: goBy(now, 5), logs: ['2', '', '', '2', '2'] }))).toBe(
    'S1 leads term 2. Entry 1 is on the disks of 1 of 3 members.',
  );
  expect(say(cluster(servers, { members: goBy(now, 5), logs }))).toMatch(/on the disks of 2 of 3 members, but S1/);
  const alone = [leader(1), ...[2, 3].map((id) => server(id, { status: 'down' })), ...followers(4, 5)];
  expect(say(cluster(alone, { members: goBy(now, 5) }))).toMatch(/^No majority: 1 of 3 members is up\./);
});

test('a leader that has been removed leads on, and says until when', () => {
  const servers = [leader(1, 3), ...followers(2, 3, 4)];
  const logs = Array<string>(4).fill('2 2 2 2');
  expect(say(cluster(servers, { members: goBy(members([2, 3, 4]), 4, 4), logs }))).toBe(
    'S1 leads, and is no member any more. It steps down when its commitIndex reaches entry 4.',
  );
  const demoted = goBy(members([2, 3, 4], { learners: [1] }), 4, 4);
  expect(say(cluster(servers, { members: demoted, logs }))).toMatch(/^S1 leads, and is only a learner now\./);
});

test('whom a leader brings up to date, and what a change waits for', () => {
  const now = members([1, 2, 3]);
  const wanted = [members([1, 2, 3, 4])];
  const told = (change: Partial<NonNullable<MembershipView['change']>>) => {
    const asked = { leader: 1, wanted, catchUp: null, waitsFor: null, ...change };
    return say(cluster([leader(1), ...followers(2, 3, 4)], { members: goBy(now, 4, 5, asked), logs: ['2', '2', '2'] }));
  };
  expect(told({ catchUp: { servers: [4], round: 2, upTo: 7 }, waitsFor: 'MC-7' })).toBe(
    'S4 catches up before it votes. Round 2: S1 sends all up to entry 7.',
  );
  expect(told({ waitsFor: 'MC-4' })).toBe(
    "The next change of the members waits. The leader's commitIndex must first reach configuration entry 5.",
  );
  expect(told({ waitsFor: 'MC-5' })).toMatch(/S1's commitIndex must first reach an entry from its own term\.$/);
});

test('a removed server that asks for votes needs those of others', () => {
  const servers = [candidate(1, 3, [1, 1, 0]), ...followers(2, 3)];
  expect(say(cluster(servers, { members: goBy(members([2, 3]), 3) }))).toBe(
    'Election: S1 needs 1 more vote. It has 1 of 2 votes. It is no voter, so its own does not count.',
  );
});
