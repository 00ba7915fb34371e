// One measurement in a fresh browser, with a time limit and a line of progress.
import { buildApp } from '../../build/app.mjs';
import { root } from '../../setup/install.mjs';
import { withPage } from '../../browser/with-page.mjs';
import { buildBench } from './page-build.mjs';
import { LONG_WAIT_MS, SHORT_WAIT_MS, withTimeout } from './deadline.mjs';

/** @typedef {import('playwright').Page} Page */

/**
 * Measures the product's page. `use` opens it.
 * @template T
 * @param {string} name
 * @param {{ width: number, height: number }} viewport
 * @param {(page: Page, address: string) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function measureApp(name, viewport, use) {
  await withTimeout(LONG_WAIT_MS, 'the build of the page', buildApp());
  console.error(`  Measuring: ${name}`);
  return withPage(`${root}/dist`, viewport, (page, address) => {
    page.setDefaultTimeout(SHORT_WAIT_MS);
    return withTimeout(3 * SHORT_WAIT_MS, `the measurement “${name}”`, use(page, address));
  });
}

/**
 * Measures in the benchmarks' own page, which is already open when `use` is called.
 * @template T
 * @param {string} name
 * @param {(page: Page) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function measureInWorkers(name, use) {
  const folder = await withTimeout(LONG_WAIT_MS, 'the build of the benchmarks', buildBench());
  return withPage(folder, { width: 800, height: 600 }, async (page, address) => {
    await page.goto(address, { timeout: SHORT_WAIT_MS });
    return withTimeout(LONG_WAIT_MS, `the measurement “${name}”`, use(page));
  });
}
