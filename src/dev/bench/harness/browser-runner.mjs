// Runs one measurement on the benchmark page in a fresh browser, with a time limit.
import { withPage } from '../../browser/with-page.mjs';
import { buildBench } from './page-build.mjs';
import { LONG_WAIT_MS, SHORT_WAIT_MS, withTimeout } from './deadline.mjs';
import { showProgress } from './progress.mjs';

/**
 * Builds and opens the benchmark page, then runs the measurement `use` on it.
 * @template T
 * @param {string} name
 * @param {(page: import('playwright').Page) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function measureOnBenchPage(name, use) {
  showProgress('Building the benchmark page');
  const folder = await withTimeout(LONG_WAIT_MS, 'the benchmarks to build', buildBench());
  showProgress('Measuring in Chromium');
  return withPage(folder, { width: 800, height: 600 }, async (page, url) => {
    await page.goto(url, { timeout: SHORT_WAIT_MS });
    return withTimeout(LONG_WAIT_MS, `the measurement “${name}”`, use(page));
  });
}
