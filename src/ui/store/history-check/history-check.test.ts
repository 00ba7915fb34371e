import { expect, test } from 'vitest';
import type { HistoryCheckApi } from '../../../workers/history-check/protocol.ts';
import { createHistoryCheckService } from '../../../workers/history-check/service.ts';
import { FakeWorker } from '../../../workers/rpc/testing/fake-worker.ts';
import { flushPromises } from '../testing/environment.ts';
import { createHistoryCheckStore } from './history-check.ts';

/** A worker that answers only when the test lets it. */
class ManualWorker extends FakeWorker<HistoryCheckApi> {
  async answer(): Promise<void> {
    this.reply(await createHistoryCheckService()(this.requests[0]!));
    await flushPromises();
  }
}

function setUp() {
  const workers: ManualWorker[] = [];
  const { useHistoryCheck, historyActions } = createHistoryCheckStore(() => {
    workers.push(new ManualWorker());
    return workers.at(-1)!;
  });
  return { workers, ...historyActions, result: () => useHistoryCheck.getState().result };
}

test('a second file cancels the first check and ignores its late answer', async () => {
  const { workers, check, close, result } = setUp();
  await check(new File([''], 'first'));
  await check(new File(['oops'], 'second'));
  expect(workers[0]!.terminated).toBe(true);
  await workers[0]!.answer();
  expect(result().type).toBe('checking');
  await workers[1]!.answer();
  expect(result()).toMatchObject({ type: 'rejected', problem: { line: 1, source: 'oops' } });
  close();
  expect(workers[1]!.terminated).toBe(true);
});

test('reports a worker that crashes', async () => {
  const { workers, check, result } = setUp();
  await check(new File([''], 'history'));
  workers[0]!.crash();
  expect(result()).toMatchObject({ problem: { problem: expect.stringContaining('stopped unexpectedly') } });
});

test('reports an exception in the worker', async () => {
  const { workers, check, result } = setUp();
  await check(new File([''], 'history'));
  workers[0]!.reply({ ok: false, error: { kind: 'crashed', message: 'Invalid string length' } });
  await flushPromises();
  expect(result()).toMatchObject({ problem: { problem: expect.stringContaining('stopped unexpectedly') } });
});

test('rejects a file that is too large without reading it', async () => {
  const { workers, check, result } = setUp();
  await check(Object.defineProperty(new File([''], 'history'), 'size', { value: 200_000_001 }));
  expect(workers).toEqual([]);
  expect(result()).toMatchObject({ problem: { problem: expect.stringContaining('200 MB') } });
});
