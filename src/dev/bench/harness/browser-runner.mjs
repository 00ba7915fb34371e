// Runs one measurement in a fresh browser, with a time limit.
import { buildApp } from '../../build/app.mjs';
import { repositoryRoot } from '../../setup/install.mjs';
import { withPage } from '../../browser/with-page.mjs';
import { buildBench } from './page-build.mjs';
import { LONG_WAIT_MS, SHORT_WAIT_MS, withTimeout } from './deadline.mjs';

/** @typedef {import('playwright').Page} Page */

/**
 * Builds and serves the app, then runs the measurement `use`, which must navigate to the given URL itself.
 * @template T
 * @param {string} name
 * @param {{ width: number, height: number }} viewport
 * @param {(page: Page, url: string) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function measureApp(name, viewport, use) {
  await withTimeout(LONG_WAIT_MS, 'the app to build', buildApp());
  console.error(`  Measuring: ${name}`);
  return withPage(`${repositoryRoot}/dist`, viewport, (page, url) => {
    page.setDefaultTimeout(SHORT_WAIT_MS);
    return withTimeout(3 * SHORT_WAIT_MS, `the measurement “${name}”`, use(page, url));
  });
}

/**
 * Builds and opens the benchmark page, then runs the measurement `use` on it.
 * @template T
 * @param {string} name
 * @param {(page: Page) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function measureInWorkers(name, use) {
  const folder = await withTimeout(LONG_WAIT_MS, 'the benchmarks to build', buildBench());
  return withPage(folder, { width: 800, height: 600 }, async (page, url) => {
    await page.goto(url, { timeout: SHORT_WAIT_MS });
    return withTimeout(LONG_WAIT_MS, `the measurement “${name}”`, use(page));
  });
}
