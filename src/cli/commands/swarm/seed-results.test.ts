/** @module-tag slow */
import { beforeEach, expect, test, vi } from 'vitest';
import { FakeWorker } from '../../../workers/rpc/testing/fake-worker.ts';
import { startFakeThread } from '../../testing/fake-thread.ts';
import { callCli } from '../../testing/session.ts';
import type { StartThread } from '../../threads/threads.ts';
import { checkSeeds } from './seed-results.ts';
import { checkSeed, createSwarmService, type SeedResult, type SwarmApi, type SwarmPlan } from './service.ts';

const plan: SwarmPlan = { firstSeed: 3, lastSeed: 8, onlyKind: 'basic', hasClients: false, options: { servers: 3 } };
const expectedResults = () => [3, 4, 5, 6, 7, 8].map((seed) => checkSeed(plan, seed));

/** The fake clock advances by this much whenever it is read, which makes the seeds seem slow or fast. */
let clockStepMs: number;
beforeEach(() => {
  let now = 0;
  clockStepMs = 10_000;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += clockStepMs));
});

async function collectResults(jobs: number, startThread: StartThread): Promise<SeedResult[]> {
  const results: SeedResult[] = [];
  for await (const result of checkSeeds(plan, jobs, startThread)) results.push(result);
  return results;
}

/** A thread that takes one seed, and calls `finish` after the main thread has checked all the others. */
function slowThread(finish: (thread: FakeWorker<SwarmApi>, result: SeedResult) => void): FakeWorker<SwarmApi> {
  const thread = new FakeWorker<SwarmApi>();
  thread.serve = async (request) => {
    thread.serve = null;
    const { value } = await createSwarmService()(request);
    await vi.waitUntil(() => request.takenSeedCount[0]! > plan.lastSeed - request.plan.firstSeed + 1, 60_000);
    finish(thread, value!);
    return new Promise(() => {});
  };
  return thread;
}

test('starts a thread for each job except the first', async () => {
  const startThread = vi.fn(startFakeThread);
  expect(await collectResults(3, startThread)).toEqual(expectedResults());
  expect(startThread).toHaveBeenCalledTimes(2);
});

test('starts no thread for one job, or for little work', async () => {
  const startThread = vi.fn(startFakeThread);
  await collectResults(1, startThread);
  clockStepMs = 500;
  await collectResults(8, startThread);
  expect(startThread).not.toHaveBeenCalled();
});

test.each<[string, Parameters<typeof slowThread>[0]]>([
  ['replies last', (thread, value) => thread.reply({ ok: true, value }, 0)],
  ['crashes', (thread) => thread.crash()],
  ['reports an exception', (thread) => thread.reply({ ok: false, error: { kind: 'crashed', message: '' } }, 0)],
])('yields every seed in order if a thread %s', async (_, finish) => {
  const thread = slowThread(finish);
  expect(await collectResults(2, () => thread)).toEqual(expectedResults());
  expect(thread.terminated).toBe(true);
});

test('terminates the threads if the caller stops early', async () => {
  const thread = new FakeWorker<SwarmApi>();
  for await (const { seed } of checkSeeds(plan, 2, () => thread)) if (seed === 5) break;
  expect(thread.terminated).toBe(true);
});

test('prints the same five failures for any number of jobs', async () => {
  const swarm = (jobs: string) =>
    callCli('swarm', '--seeds', '1-20', '--unsafe', 'votesTwice', '--no-shrink', '--jobs', jobs);
  const expected = await swarm('1');
  expect(expected.out).toContain('5 failures');
  expect(await swarm('3')).toEqual(expected);
});
