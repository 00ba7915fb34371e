import { expect, test } from 'vitest';
import { advanceTo, executeCommand, messagesInFlight, processNextEvent, type World } from '../index.ts';
import { leaderOf, runWith, settledWorld } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';
import { clientHistory } from './client-history.ts';

/**
 * Drops the response to an executed increment. Returns the client's outcome, result and remark, and x at every server.
 * The remark is 'repeated' for a cached response, and 'expired' if the session had expired.
 */
function retryIncrement(sessions: 'on' | 'off', beforeRetry = (_: World) => {}) {
  // `maxSessions` is the session limit, so a second client's session expires the first.
  const world = settledWorld(runWith({ retries: 1, maxSessions: 1 }, 3));
  executeCommand(world, 'setOption', { option: 'sessions', state: sessions });
  executeCommand(world, 'write', { op: 'increment', target: leaderOf(world) });
  while (world.nodes.every(({ stateMachine }) => stateMachine.keys.length === 0)) processNextEvent(world);
  executeCommand(world, 'drop', {
    message: messagesInFlight(world).find(({ body }) => body.type === 'ClientResponse')!.id,
  });
  advanceTo(world, world.now + 200 * MS);
  beforeRetry(world);
  advanceTo(world, world.now + 3000 * MS);
  const { outcome, result, remark } = clientHistory(world).operations[0]!;
  return [outcome, result, remark, world.nodes.map(({ stateMachine }) => stateMachine.values[0]).join()];
}

test('without a session, a retried increment is executed twice', () => {
  expect(retryIncrement('off')).toEqual(['done', '2', '', '2,2,2']);
});

test('CL-3: with a session, a retry gets the cached response', () => {
  expect(retryIncrement('on')).toEqual(['done', '1', 'repeated', '1,1,1']);
});

test('CL-6: the cached response survives when all servers restart from snapshots', () => {
  const restartFromSnapshots = (world: World) => {
    for (const { id } of world.nodes)
      for (const name of ['compact', 'crash', 'restart'] as const) executeCommand(world, name, { server: id });
    expect(world.nodes.map(({ server }) => server.persistent.log.length)).toEqual([0, 0, 0]);
  };
  expect(retryIncrement('on', restartFromSnapshots)).toEqual(['done', '1', 'repeated', '1,1,1']);
});

test('CL-4: the outcome stays unknown if the session expires before the retry', () => {
  expect(retryIncrement('on', (world) => void executeCommand(world, 'write', { key: 'y', client: 2 }))).toEqual([
    'unknown',
    '',
    'expired',
    '1,1,1',
  ]);
});

test('a write that was sent only once is retried in a new session if its session has expired', () => {
  const world = settledWorld(runWith({ maxSessions: 1 }));
  executeCommand(world, 'setOption', { option: 'sessions' });
  for (const client of [1, 2, 1]) {
    executeCommand(world, 'write', { op: 'increment', client });
    advanceTo(world, world.now + 300 * MS);
  }
  const { operations } = clientHistory(world);
  expect(operations.map(({ result }) => result)).toEqual(['1', '2', '3']);
  expect(new Set(operations.map(({ clientId }) => clientId)).size).toBe(3);
});

test('concurrent writes from one client share one session', () => {
  const world = settledWorld(runWith({ maxSessions: 1 }));
  executeCommand(world, 'setOption', { option: 'sessions' });
  for (let i = 0; i < 3; i++) executeCommand(world, 'write', { op: 'increment' });
  advanceTo(world, world.now + 300 * MS);
  const summaries = clientHistory(world).operations.map(
    ({ outcome, clientId, sequenceNum }) => `${outcome} ${clientId} ${sequenceNum}`,
  );
  // A session's id is the index of the entry that opened it, which is 2 here.
  expect(summaries).toEqual(['done 2 1', 'done 2 2', 'done 2 3']);
});
