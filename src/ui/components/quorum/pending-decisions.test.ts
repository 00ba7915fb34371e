import { expect, test } from 'vitest';
import { sampleState, makeServer, sampleServers } from '../../testing/scene.ts';
import { nextDecision } from './pending-decisions.ts';

// In `sampleState`, S1 is the leader of an older term, and S4 is a candidate in term 4.

test('picks the election or the commit, whichever is in the highest term', () => {
  expect(nextDecision(sampleState)).toMatchObject({ kind: 'election', server: 4, term: 4, agreeingServers: [4] });
  const serversWithoutCandidate = sampleServers.map((server) =>
    server?.id === 4 ? makeServer(4) : server,
  ) as typeof sampleServers;
  expect(nextDecision({ ...sampleState, servers: serversWithoutCandidate })).toMatchObject({
    kind: 'commit',
    server: 1,
    index: 6,
    agreeingServers: [1, 2],
  });
});

test('picks the next unwritten entry if the leader has committed its whole log', () => {
  const leader = makeServer(1, { role: 'leader', lastIndex: 5, matchIndex: [0, 5, 5, 5, 5, 4] });
  const serversWithoutCandidate = sampleServers.map((server) =>
    server?.id === 1 ? leader : server?.id === 4 ? makeServer(4) : server,
  ) as typeof sampleServers;
  expect(nextDecision({ ...sampleState, servers: serversWithoutCandidate })).toMatchObject({
    index: 6,
    agreeingServers: [],
  });
});

test('returns null if there is no leader and no candidate', () => {
  const followers = sampleServers.map((server) => server && makeServer(server.id));
  expect(nextDecision({ ...sampleState, servers: followers })).toBeNull();
});
