import { expect, test, vi } from 'vitest';
import { FakeEnvironment, flushPromises } from '../testing/environment.ts';
import { connectSimulation } from './connection.ts';

function setUp() {
  const environment = new FakeEnvironment();
  const onCrash = vi.fn<() => void>();
  const connection = connectSimulation(environment, onCrash);
  return { environment, onCrash, connection, worker: environment.worker };
}

test('gives up on a worker that does not reply, and reports it once', async () => {
  const { connection, worker, onCrash, environment } = setUp();
  const replies = [connection.request({ type: 'getStateHash' }), connection.request({ type: 'getRuleCounts' })];
  await environment.nextFrame(10_000);
  expect(onCrash).not.toHaveBeenCalled();
  await environment.nextFrame(5000);
  expect(await Promise.all(replies)).toEqual([null, null]);
  expect(onCrash).toHaveBeenCalledOnce();
  expect(worker.terminated).toBe(true);
});

test('keeps an idle worker, and one that replies after the computer wakes up', async () => {
  const { connection, worker, onCrash, environment } = setUp();
  await environment.nextFrame(100_000);
  const reply = connection.request({ type: 'getStateHash' });
  await environment.nextFrame(100_000);
  worker.reply({ ok: true, value: 7 });
  expect(await reply).toEqual({ ok: true, value: 7 });
  await environment.nextFrame(100_000);
  expect(onCrash).not.toHaveBeenCalled();
});

test('waits longer for a request that replays a whole run', async () => {
  const { connection, onCrash, environment } = setUp();
  void connection.request({ type: 'openRun', run: {}, at: 0 });
  for (const milliseconds of [30_000, 30_000]) await environment.nextFrame(milliseconds);
  expect(onCrash).not.toHaveBeenCalled();
  await environment.nextFrame(5000);
  expect(onCrash).toHaveBeenCalledOnce();
});

test('does not time out after it is closed', async () => {
  const { connection, onCrash, environment } = setUp();
  void connection.request({ type: 'getStateHash' });
  connection.close();
  await flushPromises();
  for (const milliseconds of [100_000, 100_000]) await environment.nextFrame(milliseconds);
  expect(onCrash).not.toHaveBeenCalled();
});
