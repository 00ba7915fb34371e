// Measures the built app in Chromium. With `--against`, it alternates between this build (`own`) and another one.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { runnerImport } from 'vite';
import { launchChromium } from '../../browser/with-page.mjs';
import { buildSite } from '../../build/site.mjs';
import { repositoryRoot } from '../../setup/install.mjs';
import { LONG_WAIT_MS, SHORT_WAIT_MS, withTimeout } from './deadline.mjs';
import { showProgress } from './progress.mjs';

/**
 * @typedef {object} Site
 * @property {string} url
 * @property {boolean} isOwn
 * @property {number[]} responseSizes the bytes in the body of each response during the current measurement
 */

/**
 * Runs `measure` once for each build, in a page without a cache or stored data. `measure` must open the site itself.
 * @typedef {<T>(
 *   name: string,
 *   device: import('playwright').BrowserContextOptions,
 *   measure: (page: import('playwright').Page, site: Site) => Promise<T>,
 * ) => Promise<{ own: T, other: T | undefined }>} MeasureBuilds
 */

/**
 * Like `MeasureBuilds`, but each build keeps one page for all measurements.
 * @typedef {<T>(
 *   name: string,
 *   measure: (page: import('playwright').Page, site: Site) => Promise<T>,
 * ) => Promise<{ own: T, other: T | undefined }>} MeasurePages
 */

/**
 * @template T
 * @param {string | undefined} otherBuild
 * @param {(measureBuilds: MeasureBuilds) => Promise<T>} use
 * @returns {Promise<T>}
 */
export const withBuilds = (otherBuild, use) =>
  withSites(otherBuild, (browser, onEachSite) =>
    use((name, device, measure) =>
      onEachSite(name, async (site) => {
        const page = await openPage(browser, device);
        const result = await measure(page, site);
        await page.close();
        return result;
      }),
    ),
  );

/**
 * For short measurements in a page that takes long to prepare, during which the machine's load may change.
 * @template T
 * @param {string | undefined} otherBuild
 * @param {import('playwright').BrowserContextOptions} device
 * @param {(measurePages: MeasurePages) => Promise<T>} use
 * @returns {Promise<T>}
 */
export const withOpenPages = (otherBuild, device, use) =>
  withSites(otherBuild, async (browser, onEachSite) => {
    const { own, other = own } = await onEachSite('Opening a page', () => openPage(browser, device));
    return use((name, measure) => onEachSite(name, (site) => measure(site.isOwn ? own : other, site)));
  });

/** @param {import('playwright').Browser} browser @param {import('playwright').BrowserContextOptions} device */
async function openPage(browser, device) {
  const page = await browser.newPage(device);
  page.setDefaultTimeout(SHORT_WAIT_MS);
  return page;
}

/** @typedef {<T>(name: string, measure: (site: Site) => Promise<T>) => Promise<{ own: T, other: T | undefined }>} OnEachSite */

/**
 * Builds the app, and keeps its server and the browser running until `use` has finished.
 * @template T
 * @param {string | undefined} otherBuild
 * @param {(browser: import('playwright').Browser, onEachSite: OnEachSite) => Promise<T>} use
 * @returns {Promise<T>}
 */
async function withSites(otherBuild, use) {
  showProgress('Building the app');
  await withTimeout(LONG_WAIT_MS, 'the app to build', buildSite());
  const ownSite = { ...(await serveSite(`${repositoryRoot}/dist`)), isOwn: true };
  const otherSite = otherBuild === undefined ? undefined : { ...(await serveSite(otherBuild)), isOwn: false };
  const browser = await launchChromium();
  let pairCount = 0;
  try {
    return await use(browser, async (name, measure) => {
      /** @param {Site} site @param {string} step */
      function measureSite(site, step) {
        showProgress(step);
        site.responseSizes.length = 0;
        return withTimeout(3 * SHORT_WAIT_MS, `the measurement “${step}”`, measure(site));
      }
      const measureOwn = () => measureSite(ownSite, name);
      const measureOther = async () => otherSite && measureSite(otherSite, `${name} (other build)`);
      // The builds take turns at going first, so that the order favors neither.
      return pairCount++ % 2 === 0
        ? { own: await measureOwn(), other: await measureOther() }
        : { other: await measureOther(), own: await measureOwn() };
    });
  } finally {
    await browser.close();
    ownSite.close();
    otherSite?.close();
  }
}

/**
 * Shows the other build's values as the references.
 * @param {{ own: import('./row.d.ts').BenchRow[], other: import('./row.d.ts').BenchRow[] | undefined }} rows
 */
export const mergeRowsOfBuilds = ({ own, other }) =>
  own.map((row, i) => ({ ...row, reference: other?.[i]?.value ?? '' }));

/**
 * Serves a build in the same way as the package does: with gzip and cache headers.
 * @param {string} folder
 */
async function serveSite(folder) {
  /** @type {{ module: typeof import('#cli/server/static-files.ts') }} */
  const { module } = await runnerImport(`${repositoryRoot}/src/cli/server/static-files.ts`);
  const respond = module.serveFiles(module.readFiles(folder));
  /** @type {number[]} */
  const responseSizes = [];
  const server = createServer((request, response) => {
    respond(request, response);
    responseSizes.push(Number(response.getHeader('content-length') ?? 0));
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}/`, responseSizes, close: () => void server.close() };
}
