import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, type Page } from 'playwright/test';
import { partialCopyFlagName } from '#workers/service-worker/protocol.ts';
import { BUILD_FOLDER } from '../../support/servers/build-folder.ts';
import { expectAccessible } from '../../support/axe.ts';
import { ClusterPage } from '../../support/cluster.ts';
import { deploy } from '../../support/servers/deploy.ts';
import { startStaticServer, type StaticServer } from '../../support/servers/host.ts';
import { stopIdleServiceWorkers } from '../../support/idle-service-workers.ts';
import { Presentation } from '../../support/presentation.ts';
import { counterAt } from '../../support/viewer.ts';

// These tests go offline by shutting down the web server instead of using the browser's offline mode. The site is
// served under a subpath, where the app behaves as it does on the web.

test.use({ serviceWorkers: 'allow' });

let folder: string;
let host: StaticServer;
let errors: string[];

/** These tests get the site as it was built. The others get one that they can replace, and that is quicker to download. */
const WHOLE_SITE = { tag: '@whole-site' };

test.beforeEach(async ({ context, page }, { tags }) => {
  await stopIdleServiceWorkers(page);
  folder = await mkdtemp(join(tmpdir(), 'raftarium-'));
  const needsWholeSite = tags.includes(WHOLE_SITE.tag);
  if (!needsWholeSite) deploy(folder, 'old');
  host = await startStaticServer({ '/course/raft/': needsWholeSite ? BUILD_FOLDER : folder });
  errors = [];
  context.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  context.on('weberror', (error) => errors.push(String(error.error())));
});
test.afterEach(async () => {
  await host.close();
  await rm(folder, { recursive: true });
  expect(errors).toEqual([]);
});

/** A paused run. A playing one would compete with the service worker's downloads for the CPU. */
const PAUSED_RUN_LINK = '#cluster?seed=3';

const DOWNLOAD_TIMEOUT_MS = 60_000;
// A test downloads up to three versions of the whole site.
test.describe.configure({ timeout: 4 * DOWNLOAD_TIMEOUT_MS });
/** The whole site has hundreds of files. */
const MAX_FIRST_VISIT_REQUESTS = 80;

/** Matches only in the version that is deployed under this name. */
const updateMarker = (page: Page, version = 'new') => page.locator(`html[data-version=${version}]`);

const updateButton = (page: Page) => page.getByRole('button', { name: 'Reload to update' });

const failedUpdateNotice = (page: Page) => page.getByText(/^Couldn’t update yet/);

/** On a busy machine, the browser can take longer than the page waits. A user would then try again. */
async function acceptUpdate(page: Page, version?: string): Promise<void> {
  const marker = updateMarker(page, version);
  await expect(updateButton(page)).toBeVisible({ timeout: DOWNLOAD_TIMEOUT_MS });
  await expect(async () => {
    if ((await marker.count()) === 0) await updateButton(page).click({ timeout: 5000 });
    await expect(marker).toBeAttached();
  }).toPass({ timeout: DOWNLOAD_TIMEOUT_MS });
}

/** Whether this version is installed, and waits for the user to accept it. */
const isWaiting = (page: Page, version: string): Promise<boolean> =>
  page.evaluate(async (suffix) => {
    const hasCache = (await caches.keys()).some((name) => name.endsWith(suffix));
    const { installing, waiting } = await navigator.serviceWorker.ready;
    return hasCache && installing === null && waiting !== null;
  }, ` ${version}`);

const readyNotice = (page: Page) => page.getByText('Raftarium is ready to work offline.');

const cachedUrls = (page: Page) =>
  page.evaluate(async () => {
    const cacheContents = (await caches.keys()).map(async (name) => (await caches.open(name)).keys());
    return (await Promise.all(cacheContents)).flat().map(({ url }) => url);
  });

/** Opens the page, and asks for a complete offline copy. */
async function visitAndCache(page: Page, baseUrl = host.url): Promise<void> {
  await page.goto(baseUrl + PAUSED_RUN_LINK);
  await requestCompleteCopy(page);
}

async function requestCompleteCopy(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('button', { name: 'Download for offline use' }).click();
  await expect(readyNotice(page)).toBeVisible({ timeout: DOWNLOAD_TIMEOUT_MS });
}

/** Waits until the page has stopped downloading, and the service worker has all of its files. */
async function expectUsedFilesCached(page: Page): Promise<void> {
  while (
    await page
      .context()
      .waitForEvent('request', { timeout: 1000 })
      .catch(() => null)
  );
  const loadedUrls = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  const workerUrls = page.workers().map((worker) => worker.url());
  await expect.poll(() => cachedUrls(page)).toEqual(expect.arrayContaining([host.url, ...loadedUrls, ...workerUrls]));
}

test('a first visit keeps only what it used, and the next one downloads the rest', WHOLE_SITE, async ({ page }) => {
  await page.goto(host.url + PAUSED_RUN_LINK);
  const cluster = new ClusterPage(page);
  await expect(cluster.server(5)).toBeVisible();
  await expectUsedFilesCached(page);
  expect(host.requestCount()).toBeLessThan(MAX_FIRST_VISIT_REQUESTS);

  await host.close();
  await page.reload();
  await expect(cluster.server(5)).toBeVisible();

  await host.restart();
  await page.reload();
  await expect(readyNotice(page)).toBeVisible({ timeout: DOWNLOAD_TIMEOUT_MS });
  expect(await cachedUrls(page)).toContain(`${host.url}manual/architecture.html`);
});

test('a run that a first visit has changed opens again without the server', WHOLE_SITE, async ({ page }) => {
  await page.goto(host.url);
  await expect.poll(() => cachedUrls(page), { timeout: DOWNLOAD_TIMEOUT_MS }).toContain(host.url);
  expect((await cachedUrls(page)).join()).not.toContain('stored-run');
  await page.getByRole('button', { name: 'Crash a server' }).click();
  await page.getByRole('button', { name: /^S1, / }).click();
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect.poll(() => page.evaluate(() => Object.keys(localStorage).join())).toContain('raftarium.document.');
  await expectUsedFilesCached(page);

  await host.close();
  await page.reload();
  await expect(page.getByRole('button', { name: /^S1, down/ })).toBeVisible();
});

test('presenting downloads the whole copy, which works without the server', WHOLE_SITE, async ({ page, context }) => {
  await page.goto(host.url + PAUSED_RUN_LINK);
  await expect(new ClusterPage(page).server(5)).toBeVisible();
  await new Presentation(page).startPresenting();
  await expect
    .poll(() => page.evaluate(() => caches.keys()), { timeout: DOWNLOAD_TIMEOUT_MS })
    .toEqual([expect.stringMatching(/^raftarium http/)]);
  await page.keyboard.press('ArrowRight');
  expect(await readyNotice(page).count(), 'The notice waits until the presentation ends.').toBe(0);
  await page.keyboard.press('F');
  await expect(readyNotice(page)).toBeVisible();
  await host.close();
  const requestsBefore = host.requestCount();

  await page.reload();
  const cluster = new ClusterPage(page);
  await expect(page.getByText(/Couldn’t check for updates/)).toBeVisible();
  await expect(cluster.server(5)).toBeVisible();
  const clock = await cluster.clock.innerText();
  await page.keyboard.press('ArrowRight');
  await expect(cluster.clock).not.toHaveText(clock);

  await test.step('Write Raft runs and tests code', async () => {
    await page.evaluate(() => (location.hash = 'write-raft'));
    await expect(page.getByRole('main', { name: 'Write Raft' })).toContainText('S3 starts');
    await cluster.button('Test stage 1').click();
    await expect(page.getByRole('tabpanel')).toContainText('Failed in stage 1');
    await cluster.goToPage('Playground');
    await expect(cluster.server(5)).toBeVisible();
  });

  await test.step('lazily loaded code is available, including the worker’s', async () => {
    await page.keyboard.press('s');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await page.keyboard.press('Shift+S');
    await expect(page.getByRole('link', { name: /^Why replicate a service/ })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(cluster.server(5)).toBeVisible();
    await page.keyboard.press('u');
    await expect(page.getByRole('tabpanel', { name: 'Settings' })).toContainText('RequestVote');
    await page.keyboard.press('e');
    await expect(page.getByRole('region', { name: /space-time/i }).first()).toBeVisible();
    const missingPaths = await page.evaluate(async () => {
      const results = await Promise.all(
        ['manifest.webmanifest', 'scenario.schema.json', 'icon-192.png', 'index.html', './?embed'].map((path) =>
          fetch(path).then(
            ({ ok }) => (ok ? '' : path),
            () => path,
          ),
        ),
      );
      return results.filter(Boolean);
    });
    expect(missingPaths).toEqual([]);
  });

  await test.step('the articles open, with their worksheets', async () => {
    await page.evaluate(() => (location.hash = 'learn'));
    const [articles] = await Promise.all([
      context.waitForEvent('page'),
      page.getByRole('link', { name: 'Read as articles' }).click(),
    ]);
    await articles
      .getByRole('link', { name: /^Log Matching/ })
      .first()
      .click();
    await expect(articles.getByRole('checkbox', { name: /worksheet/i })).toBeVisible();
    await articles.close();
  });

  await test.step('Search finds a section of the manual', async () => {
    await page.keyboard.press('/');
    await page.getByRole('combobox', { name: 'Search' }).fill('offline use');
    await expect(page.getByRole('option', { name: /^Hosting.*Offline/ })).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('the manual opens from Help, and is accessible', async () => {
    await cluster.goToPage('Help');
    const [manual] = await Promise.all([
      context.waitForEvent('page'),
      page.getByRole('link', { name: /^Manual/ }).click(),
    ]);
    await expect(manual.getByRole('heading', { level: 1 })).toHaveText('Raftarium');
    await expect(manual.getByRole('img').last()).not.toHaveJSProperty('naturalWidth', 0);
    await manual.getByRole('navigation').getByRole('link', { name: 'Architecture' }).click();
    await expect(manual.getByRole('heading', { level: 1 })).toHaveText('Architecture');
    await expectAccessible(manual);
    await manual.setViewportSize({ width: 390, height: 844 });
    expect(await manual.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await manual.close();
  });

  await test.step('a sample log opens', async () => {
    await cluster.goToPage('Your Raft');
    await expect(page.getByText('raftarium test --starter python', { exact: true })).toBeVisible();
    await page.getByRole('link', { name: 'Open Consul' }).click();
    await expect(page.getByRole('region', { name: 'Diagnosis' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('region', { name: /space-time/i }).first()).toBeVisible();
  });

  await test.step('the presentation and the notes window open', async () => {
    await new Presentation(page).startPresenting();
    const [notes] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('Shift+N')]);
    await expect(notes.getByRole('button', { name: 'Blank screen' })).toBeVisible();
  });
  expect(host.requestCount()).toBe(requestsBefore);
});

test('an update installs atomically, is offered, and applies only to the tab that accepts it', async ({
  page,
  context,
}) => {
  await visitAndCache(page);
  const completeUpdate = await beginUpdate();

  await test.step('a partly deployed update is not installed', async () => {
    await page.reload();
    await page.waitForFunction(async () => {
      const { installing, waiting } = (await (
        await navigator.serviceWorker.ready
      ).update()) as ServiceWorkerRegistration;
      return installing === null && waiting === null;
    });
    await host.close();
    await page.reload();
    await expect(new ClusterPage(page).server(5)).toBeVisible();
    await host.restart();
  });

  await test.step('asking for a download meanwhile leaves the copy complete', async () => {
    await requestCompleteCopy(page);
    expect(await page.evaluate(() => caches.keys())).not.toContain(partialCopyFlagName(host.url));
  });

  const otherTab = await context.newPage();
  await test.step('a complete update is offered, and accepting it keeps the position in the run', async () => {
    await completeUpdate();
    // The browser checks for an update when a page loads, and shows the cached version in the meantime.
    await otherTab.goto(host.url + PAUSED_RUN_LINK);
    const cluster = new ClusterPage(otherTab);
    await expect(otherTab.getByText('A new version is available.')).toBeVisible({ timeout: DOWNLOAD_TIMEOUT_MS });
    await expect(updateMarker(otherTab)).not.toBeAttached();
    await cluster.skipUntilHeadline(/^S\d is the leader of term 1/);
    await cluster.stepForward(2);
    const clock = await cluster.clock.innerText();
    const headline = await cluster.headline.innerText();
    await acceptUpdate(otherTab);
    await expect(cluster.clock).toHaveText(clock);
    await expect(cluster.headline).toHaveText(headline);
    await expect(otherTab.getByText('A new version is available.')).toBeHidden();
  });

  await test.step('another tab keeps its version, and can still load code on demand', async () => {
    await host.close();
    await expect(updateMarker(page)).not.toBeAttached();
    await page.keyboard.press('s');
    await expect(page.getByRole('dialog')).toBeVisible();
  });
});

test('after two deployments, accepting the second leaves another tab its files', async ({ page, context }) => {
  await visitAndCache(page);
  const otherTab = await context.newPage();
  for (const version of ['skipped', 'new']) {
    deploy(folder, version);
    await otherTab.goto('about:blank');
    await otherTab.goto(`${host.url}#help/glossary`);
    await expect.poll(() => isWaiting(otherTab, version), { timeout: DOWNLOAD_TIMEOUT_MS }).toBe(true);
  }
  await acceptUpdate(otherTab);
  expect(await page.evaluate(() => caches.keys())).toEqual([
    expect.not.stringMatching(/ skipped$/),
    expect.stringMatching(/ new$/),
  ]);
  await host.close();
  await page.keyboard.press('Shift+S');
  await expect(page.getByRole('link', { name: /^Why replicate a service/ })).toBeVisible();
});

test('a stalled request doesn’t make the page reload later by itself, and one for the relay doesn’t stop the update', async ({
  page,
}) => {
  await visitAndCache(page);
  deploy(folder, 'new');
  host.stall(/relay\.json$/);
  await page.goto(`${host.url}#teach`);
  await page.reload();
  await acceptUpdate(page);

  deploy(folder, 'next');
  await page.reload();
  await expect(updateButton(page)).toBeVisible({ timeout: DOWNLOAD_TIMEOUT_MS });
  const endStall = host.stall(/stalled\.js$/);
  await page.evaluate(() => void fetch('assets/stalled.js').then((response) => response.text()));
  await updateButton(page).click();
  await expect(failedUpdateNotice(page)).toBeVisible();
  expect(await isWaiting(page, 'next')).toBe(true);
  endStall();
  await expect.poll(() => isWaiting(page, 'next'), { timeout: DOWNLOAD_TIMEOUT_MS }).toBe(false);
  await page.getByRole('link', { name: 'Practice', exact: true }).click();
  await expect(page.getByRole('main', { name: 'Practice' })).toBeVisible();
  await expect(updateMarker(page)).toBeAttached();
  await acceptUpdate(page, 'next');
  errors = errors.filter((error) => !/status of 404/.test(error));
});

test('an unknown lesson opens in a new version, and accepting an update keeps the page', async ({ page }) => {
  deploy(folder, 'old', (code) => code.replaceAll('log-matching', 'another-lesson'));
  await visitAndCache(page);
  await page.goto('about:blank');
  // The old version opens the default run instead of the lesson, and this keeps that run paused.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  deploy(folder, 'later');
  await page.goto(`${host.url}#lesson/log-matching`);
  await expect(counterAt(page, 1)).toBeVisible({ timeout: DOWNLOAD_TIMEOUT_MS });

  await page.goto(`${host.url}#help/glossary`);
  deploy(folder, 'new');
  await page.reload();
  // This click is the visit's first input, which starts background downloads.
  await acceptUpdate(page);
  await expect(page).toHaveURL(/#help\/glossary$/);
});

test('on a first visit, a page whose files an update has removed opens in the new version', async ({ page }) => {
  await page.goto(host.url + PAUSED_RUN_LINK);
  const cluster = new ClusterPage(page);
  await expect(cluster.server(5)).toBeVisible();
  deploy(folder, 'new');
  await cluster.server(2).dblclick();
  await expect(cluster.server(2)).toHaveAccessibleName(/down/);
  await cluster.goToPage('Practice');
  await expect(page.getByRole('main', { name: 'Practice' })).toBeVisible();
  await expect(updateMarker(page)).toBeAttached({ timeout: DOWNLOAD_TIMEOUT_MS });
  await page.goBack();
  await expect(cluster.server(2)).toHaveAccessibleName(/down/);
  await page.close();
  errors = errors.filter((error) => !/status of 404|MIME type/.test(error));
});

test('on localhost, the first load after an update shows the new version, which then works offline', async ({
  page,
}) => {
  await host.close();
  host = await startStaticServer({ '/': folder }, 'localhost');
  await visitAndCache(page);
  await page.goto('about:blank');
  deploy(folder, 'new');
  await page.goto(host.url + PAUSED_RUN_LINK);
  await expect(updateMarker(page)).toBeAttached({ timeout: DOWNLOAD_TIMEOUT_MS });
  const hasNewWorkerTakenOver = async (): Promise<boolean> => {
    const hasNewCache = (await caches.keys()).some((name) => name.endsWith(' new'));
    const { installing, waiting } = await navigator.serviceWorker.ready;
    return hasNewCache && installing === null && waiting === null;
  };
  await expect.poll(() => page.evaluate(hasNewWorkerTakenOver), { timeout: DOWNLOAD_TIMEOUT_MS }).toBe(true);
  await expect(page.getByText('A new version is available.')).toBeHidden();

  await host.close();
  await page.reload();
  await expect(page.getByText(/Couldn’t check for updates/)).toBeVisible();
  await expect(updateMarker(page)).toBeAttached({ timeout: DOWNLOAD_TIMEOUT_MS });
});

test('two copies on one host do not share their files', async ({ page, context }) => {
  await host.close();
  host = await startStaticServer({ '/one/': folder, '/one/two/': folder });
  await visitAndCache(page);
  const otherTab = await context.newPage();
  await visitAndCache(otherTab, `${host.url}two/`);
  // The first copy's service worker also handles the subpath until the second copy has its own.
  const cachedFolderNames = () =>
    otherTab.evaluate(async () => (await caches.keys()).map((name) => / \S*\/(\w+)\/ /.exec(name)?.[1]));
  await expect.poll(async () => (await cachedFolderNames()).sort()).toEqual(['one', 'two']);
  await otherTab.evaluate(async () => {
    for (const name of await caches.keys()) if (name.includes('/two/ ')) await caches.delete(name);
  });
  await otherTab.close();
  await host.close();
  await page.reload();
  await expect(new ClusterPage(page).server(5)).toBeVisible();
});

/** Deploys an update except for its index.html. The returned function deploys that file. */
async function beginUpdate(): Promise<() => Promise<void>> {
  const page = join(folder, 'index.html');
  const oldHtml = await readFile(page);
  deploy(folder, 'new');
  const updatedHtml = await readFile(page);
  await writeFile(page, oldHtml);
  return () => writeFile(page, updatedHtml);
}
