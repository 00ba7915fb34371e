import { expect, test } from 'vitest';
import { scene, makeServer, sceneServers } from '../../testing/scene.ts';
import { nextDecision } from './pending-decisions.ts';

// In the shared `scene`, S1 is the leader of an older term, and S4 is a candidate in term 4.

test('picks the election or the commit, whichever is in the highest term', () => {
  expect(nextDecision(scene)).toMatchObject({ kind: 'election', server: 4, term: 4, agreed: [4] });
  const serversWithoutCandidate = sceneServers.map((server) =>
    server?.id === 4 ? makeServer(4) : server,
  ) as typeof sceneServers;
  expect(nextDecision({ ...scene, servers: serversWithoutCandidate })).toMatchObject({
    kind: 'commit',
    server: 1,
    index: 6,
    agreed: [1, 2],
  });
});

test('picks the next unwritten entry if the leader has committed its whole log', () => {
  const leader = makeServer(1, { role: 'leader', lastIndex: 5, matchIndex: [0, 5, 5, 5, 5, 4] });
  const serversWithoutCandidate = sceneServers.map((server) =>
    server?.id === 1 ? leader : server?.id === 4 ? makeServer(4) : server,
  ) as typeof sceneServers;
  expect(nextDecision({ ...scene, servers: serversWithoutCandidate })).toMatchObject({ index: 6, agreed: [] });
});

test('returns null if there is no leader and no candidate', () => {
  const followers = sceneServers.map((server) => server && makeServer(server.id));
  expect(nextDecision({ ...scene, servers: followers })).toBeNull();
});
