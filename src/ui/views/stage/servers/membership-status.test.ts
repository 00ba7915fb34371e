import { expect, test } from 'vitest';
import { scene, makeServer, sceneServers } from '../../../testing/scene.ts';
import type { ServerState, State } from '../../../store/index.ts';
import { type StageCluster, roleLabel, serverStatusLines } from './status-lines.ts';

type Members = State['members'];

/** Returns the test cluster with one server replaced and the given membership state. */
const cluster = (changedServer: ServerState, members: Partial<Members> = {}): StageCluster => ({
  ...scene,
  network: { ...scene.network, cuts: [] },
  servers: sceneServers.map((server, id) => (id === changedServer.id ? changedServer : server)),
  members: { ...scene.members, ...members },
});
const labelsOf = (changedServer: ServerState, members?: Partial<Members>) => {
  const state = cluster(changedServer, members);
  const [line, secondLine] = serverStatusLines(changedServer, state);
  return [roleLabel(changedServer, state, 3), line[0], secondLine[0]];
};

test('labels a learner as a learner and a non-voter', () => {
  const configuration = { voters: [1, 2, 3, 4], outgoing: [], learners: [5] };
  // `standing` is the server's membership status, and `now` is the current configuration.
  expect(labelsOf(makeServer(5, { standing: 'learner' }), { now: configuration })).toEqual([
    'Learner',
    'receives all entries',
    'not a voter',
  ]);
});

test('shows a new server’s catch-up round, and a removed server’s usual status', () => {
  const configuration = { voters: [1, 2, 3, 4], outgoing: [], learners: [] };
  const wanted = [{ ...configuration, voters: [1, 2, 3, 4, 5] }];
  const catchUp = { servers: [5], round: 2, upTo: 7 };
  // `wanted` lists the requested configurations, and `waitsFor` is the rule that blocks them: catch-up (MC-7).
  const change = { leader: 1, wanted, catchUp, waitsFor: 'MC-7' } as const;
  const nonMember = makeServer(5, { standing: 'none' });
  expect(labelsOf(nonMember, { now: configuration, change })).toEqual([
    'New server',
    'catching up, round 2',
    'not a voter',
  ]);
  expect(labelsOf(nonMember, { now: configuration })).toEqual(['Non-member', 'following S1', undefined]);
  // The Candidate role takes priority over the Non-member label.
  expect(labelsOf(makeServer(5, { standing: 'none', role: 'candidate' }), { now: configuration })).toEqual([
    'Candidate',
    'has 0 votes, needs 3',
    'non-member',
  ]);
});

test('shows which configurations each server is in during joint consensus', () => {
  const configuration = { voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [] };
  expect(labelsOf(makeServer(2, { standing: 'outgoing' }), { now: configuration })[1]).toBe('only in C_old');
  expect(labelsOf(makeServer(3), { now: configuration })[1]).toBe('in C_old and C_new');
  expect(labelsOf(makeServer(5), { now: configuration })[1]).toBe('only in C_new');
  const leader = makeServer(1, { role: 'leader', standing: 'outgoing', matchIndex: [0, 5, 5, 5, 5, 5] });
  expect(labelsOf(leader, { now: configuration })).toEqual(['Leader', 'only in C_old, will step down', undefined]);
});
