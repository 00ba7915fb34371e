// Moving through a long run in a module worker of a real Chromium, and what remembering it takes there.
import { heapRow, navigationRows } from './rows.mjs';
import { measureInWorkers } from '../harness/browser-runner.mjs';

export const title = 'History, worker in Chromium';

export async function measure() {
  return measureInWorkers(title, async (page) => {
    const inWorker = /** @type {any} */ (await page.evaluate('runHistoryBenchmark()'));
    const fromPage = /** @type {any} */ (await page.evaluate('runChannelBenchmark()'));
    // A worker's heap cannot be weighed from outside; the page's is of the same kind.
    await page.evaluate('simulateLongRun()');
    const session = await page.context().newCDPSession(page);
    await session.send('HeapProfiler.collectGarbage');
    const usage = /** @type {any} */ (await session.send('Runtime.getHeapUsage'));
    return [
      ...navigationRows(inWorker, 'in the worker'),
      ...navigationRows(fromPage, 'asked from the page'),
      heapRow(8, usage.usedSize + (usage.backingStorageSize ?? 0)),
    ];
  });
}
