// Measures in Chromium how fast the user can seek and step in a long recorded run, and how much memory the run takes.
import { heapRow, navigationRows } from './rows.mjs';
import { measureOnBenchPage } from '../harness/browser-runner.mjs';

export const title = 'History, worker in Chromium';

/** The length of the run that `simulateLongRun` simulates. */
const SIMULATED_HOURS = 8;

export async function measure() {
  return measureOnBenchPage(title, async (page) => {
    const workerTimes = /** @type {any} */ (await page.evaluate('runHistoryBenchmark()'));
    // The same benchmark, requested from the page, so that the times include messaging with the worker.
    const pageTimes = /** @type {any} */ (await page.evaluate('runPageToWorkerBenchmark()'));
    // A worker's heap can't be measured from outside, so the same run is simulated on the main thread instead.
    await page.evaluate('simulateLongRun()');
    const session = await page.context().newCDPSession(page);
    await session.send('HeapProfiler.collectGarbage');
    const usage = /** @type {any} */ (await session.send('Runtime.getHeapUsage'));
    return [
      ...navigationRows(workerTimes, 'in the worker'),
      ...navigationRows(pageTimes, 'requested by the page'),
      heapRow(SIMULATED_HOURS, usage.usedSize + (usage.backingStorageSize ?? 0)),
    ];
  });
}
