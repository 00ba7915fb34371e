import { expect, test, vi } from 'vitest';
import { createHistoryCheckHandler, type HistoryCheckRequest } from '../../../workers/history-check/service.ts';
import type { WorkerLike } from '../run/connection.ts';
import { createHistoryCheckStore } from './history-check.ts';

/** A worker that answers only when the test lets it. */
class ManualWorker extends EventTarget {
  readonly requests: HistoryCheckRequest[] = [];
  readonly terminate = vi.fn<() => void>();

  postMessage(request: HistoryCheckRequest): void {
    this.requests.push(request);
  }

  answer(): void {
    this.dispatchEvent(new MessageEvent('message', { data: createHistoryCheckHandler()(this.requests[0]!) }));
  }
}

function setUp() {
  const workers: ManualWorker[] = [];
  const { useHistoryCheck, historyActions } = createHistoryCheckStore(() => {
    workers.push(new ManualWorker());
    return workers.at(-1) as unknown as WorkerLike;
  });
  return { workers, ...historyActions, result: () => useHistoryCheck.getState().result };
}

test('a second file cancels the first check and ignores its late answer', async () => {
  const { workers, check, close, result } = setUp();
  await check(new File([''], 'first'));
  await check(new File(['oops'], 'second'));
  expect(workers[0]!.terminate).toHaveBeenCalledOnce();
  workers[0]!.answer();
  expect(result().type).toBe('checking');
  workers[1]!.answer();
  expect(result()).toMatchObject({ type: 'rejected', problem: { line: 1, source: 'oops' } });
  close();
  expect(workers[1]!.terminate).toHaveBeenCalledOnce();
});

test('reports a worker that crashes', async () => {
  const { workers, check, result } = setUp();
  await check(new File([''], 'history'));
  workers[0]!.dispatchEvent(new Event('error'));
  expect(result()).toMatchObject({ problem: { problem: expect.stringContaining('stopped unexpectedly') } });
});

test('rejects a file that is too large without reading it', async () => {
  const { workers, check, result } = setUp();
  await check(Object.defineProperty(new File([''], 'history'), 'size', { value: 200_000_001 }));
  expect(workers).toEqual([]);
  expect(result()).toMatchObject({ problem: { problem: expect.stringContaining('200 MB') } });
});
