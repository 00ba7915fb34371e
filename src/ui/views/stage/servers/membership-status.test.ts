import { expect, test } from 'vitest';
import { scene, makeServer, sceneServers } from '../../../testing/scene.ts';
import type { ServerState, State } from '../../../store/index.ts';
import { type StageCluster, roleLabel, serverStatusLines } from './status-lines.ts';

type Members = State['members'];

/** The cluster with one server in another place, and these members. */
const cluster = (changed: ServerState, members: Partial<Members> = {}): StageCluster => ({
  ...scene,
  network: { ...scene.network, cuts: [] },
  servers: sceneServers.map((one, id) => (id === changed.id ? changed : one)),
  members: { ...scene.members, ...members },
});
const told = (changed: ServerState, members?: Partial<Members>) => {
  const all = cluster(changed, members);
  const [line, more] = serverStatusLines(changed, all);
  return [roleLabel(changed, all, 3), line[0], more[0]];
};

test('a learner is called one, and does not count', () => {
  const now = { voters: [1, 2, 3, 4], outgoing: [], learners: [5] };
  expect(told(makeServer(5, { standing: 'learner' }), { now })).toEqual([
    'Learner',
    'receives all entries',
    'not a voter',
  ]);
});

test('a new server tells how it catches up; one that was removed goes on as before', () => {
  const now = { voters: [1, 2, 3, 4], outgoing: [], learners: [] };
  const wanted = [{ ...now, voters: [1, 2, 3, 4, 5] }];
  const catchUp = { servers: [5], round: 2, upTo: 7 };
  const change = { leader: 1, wanted, catchUp, waitsFor: 'MC-7' } as const;
  const stranger = makeServer(5, { standing: 'none' });
  expect(told(stranger, { now, change })).toEqual(['New server', 'catching up, round 2', 'not a voter']);
  expect(told(stranger, { now })).toEqual(['Non-member', 'following S1', undefined]);
  // Who stands for election is a candidate before anything else.
  expect(told(makeServer(5, { standing: 'none', role: 'candidate' }), { now })).toEqual([
    'Candidate',
    'has 0 votes, needs 3',
    'non-member',
  ]);
});

test('while old and new members decide, each says to which it belongs', () => {
  const now = { voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [] };
  expect(told(makeServer(2, { standing: 'outgoing' }), { now })[1]).toBe('only in C_old');
  expect(told(makeServer(3), { now })[1]).toBe('in C_old and C_new');
  expect(told(makeServer(5), { now })[1]).toBe('only in C_new');
  const leader = makeServer(1, { role: 'leader', standing: 'outgoing', matchIndex: [0, 5, 5, 5, 5, 5] });
  expect(told(leader, { now })).toEqual(['Leader', 'only in C_old, will step down', undefined]);
});
