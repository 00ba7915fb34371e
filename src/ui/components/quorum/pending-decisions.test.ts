import { expect, test } from 'vitest';
import { scene, makeServer, sceneServers } from '../../testing/scene.ts';
import { nextDecision } from './pending-decisions.ts';

test('the newest term in which somebody asks decides next: an election, or the leader’s next entry', () => {
  expect(nextDecision(scene)).toMatchObject({ kind: 'election', server: 4, term: 4, agreed: [4] });
  const led = sceneServers.map((one) => (one?.id === 4 ? makeServer(4) : one)) as typeof sceneServers;
  expect(nextDecision({ ...scene, servers: led })).toMatchObject({
    kind: 'commit',
    server: 1,
    index: 6,
    agreed: [1, 2],
  });
});

test('a leader with nothing left to commit needs agreement to the entry that comes next', () => {
  const leader = makeServer(1, { role: 'leader', lastIndex: 5, matchIndex: [0, 5, 5, 5, 5, 4] });
  const led = sceneServers.map((one) =>
    one?.id === 1 ? leader : one?.id === 4 ? makeServer(4) : one,
  ) as typeof sceneServers;
  expect(nextDecision({ ...scene, servers: led })).toMatchObject({ index: 6, agreed: [] });
});

test('nobody decides while nobody leads or wants to', () => {
  const idle = sceneServers.map((one) => one && makeServer(one.id));
  expect(nextDecision({ ...scene, servers: idle })).toBeNull();
});
