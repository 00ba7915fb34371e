import type { Locator, Page } from 'playwright/test';
import { expectAccessible } from '../../support/axe.ts';
import { ClusterPage } from '../../support/cluster.ts';
import { Presentation } from '../../support/presentation.ts';
import { chooseOutput } from '../../support/share.ts';
import { expect, test } from '../../support/test.ts';
import { counterAt } from '../../support/viewer.ts';

/** Without these files there is no app to keep running. `first-screen.spec.ts` tests that case. */
const STARTUP_FILES = /\/(index|rolldown-runtime|react-dom|store|app)-[^/]*$/;

const connectionMessage = (page: Page): Locator => page.getByRole('alert').filter({ hasText: 'needs a connection' });

/**
 * Loses the connection whenever the page or a worker requests a new file that matches `files`. Returns a function that
 * runs `open`, and restores the connection each time that the page reports the loss, until `result` appears.
 */
async function failEachDownload(page: Page, files: RegExp) {
  const availableUrls = new Set<string>();
  const failedUrls = new Set<string>();
  /** Whether the page has checked the connection since the last failure. Restoring it earlier would hide the cause. */
  let isLossKnown = false;
  await page.route('**/sw.js', (route) => {
    isLossKnown = failedUrls.size > 0;
    return isLossKnown ? route.abort() : route.continue();
  });
  await page.route(files, (route) => {
    const url = route.request().url();
    if (availableUrls.has(url) || STARTUP_FILES.test(url)) return route.continue();
    failedUrls.add(url);
    isLossKnown = false;
    return route.abort();
  });
  const message = connectionMessage(page);

  /** A dialog or an action doesn't continue by itself, so the user repeats it. */
  return (name: string, open: () => Promise<unknown>, result: Locator, { isRepeated = false } = {}): Promise<void> =>
    test.step(name, async () => {
      failedUrls.clear();
      await open();
      await expect(message.filter({ hasText: name })).toBeVisible();
      let mustRepeat = false;
      await expect(async () => {
        if ((await message.count()) > 0) {
          if (isLossKnown) {
            for (const url of failedUrls) availableUrls.add(url);
            failedUrls.clear();
          }
          await page.evaluate(() => window.dispatchEvent(new Event('online')));
          mustRepeat = isRepeated;
        } else if (mustRepeat && !(await result.isVisible())) {
          mustRepeat = false;
          await open();
        }
        expect([await result.isVisible(), await message.count()]).toEqual([true, 0]);
      }).toPass({ timeout: 30_000, intervals: [100] });
    });
}

test.afterEach(({ pageErrors }) => {
  pageErrors.splice(0, Infinity, ...pageErrors.filter((error) => !error.includes('net::ERR_FAILED')));
});

test('each download fails in turn, and the app says so and recovers without a reload', async ({ page }) => {
  test.slow();
  const cluster = new ClusterPage(page);
  const recover = await failEachDownload(page, /\/assets\/.*\.(js|css)$/);
  const goTo = (hash: string) => () => page.goto(`./#${hash}`);
  const press = (key: string) => () => page.keyboard.press(key);
  const click = (name: string | RegExp) => () => cluster.button(name).first().click();
  const main = (name: string | RegExp) => page.getByRole('main', { name });
  let loadCount = 0;
  page.on('load', () => loadCount++);

  await recover('needs', goTo('cluster?seed=3&servers=7'), cluster.server(7));
  // The first input starts background downloads, which fail silently. The menus come last.
  await Promise.all([
    page.waitForEvent('requestfailed', (request) => request.url().includes('/Menu-')),
    page.mouse.move(1, 1),
  ]);
  await recover('The space-time diagram', press('e'), page.getByRole('region', { name: /space-time/i }).first());
  await recover('This action', click('More playback actions'), page.getByRole('menu'), { isRepeated: true });
  await page.keyboard.press('Escape');
  await recover('This dialog', press('s'), page.getByRole('dialog'), { isRepeated: true });
  await page.keyboard.press('Escape');
  // A dialog can open while the worker still lacks a file, for which the next link would wait too.
  for (const [name, finishedText] of [
    ['Film (GIF)', 'Download GIF'],
    ['Sequence diagram (Mermaid)', 'Nothing has happened in this run yet'],
  ] as const) {
    const dialog = page.getByRole('dialog', { name: /film|sequence/i });
    const openExport = async () => {
      if (await dialog.isVisible()) return;
      await page.keyboard.press('s');
      await chooseOutput(page, 'More');
      await cluster.button(name).click();
    };
    await recover('needs', openExport, dialog.getByText(finishedText), { isRepeated: true });
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
  }
  await recover('This link', goTo('figure-8'), page.getByText('1 of 18', { exact: true }));
  await recover('This link', goTo('lesson/several-copies'), page.locator('[data-lesson]').locator(counterAt(page, 1)));

  await test.step('a missing page leads back to the lesson', async () => {
    await cluster.goToPage('Learn');
    await expect(page.getByRole('main')).toContainText('Learn needs a connection');
    await expectAccessible(page);
    await cluster.button('Back to Lesson').click();
    await expect(page.locator('[data-lesson]').locator(counterAt(page, 1))).toBeVisible();
  });
  await recover('The presentation', press('F'), new Presentation(page).root, { isRepeated: true });
  // A presentation ignores a change of the address.
  await page.keyboard.press('Escape');
  await expect(new Presentation(page).root).toBeHidden();

  await recover('Learn', goTo('learn'), page.getByRole('link', { name: /^Why replicate a service/ }).first());
  await recover('Practice', goTo('practice'), main('Practice'));
  await recover('Help', goTo('help'), main(/Help/));
  for (const path of ['quiz', 'log-puzzles', 'assignments', 'break-it', 'model-checker', 'experiment'])
    await recover('This page', goTo(path), main(/./));
  for (const group of await page.getByRole('radiogroup').all())
    await group.getByRole('radio').first().check({ force: true });
  await recover(
    'The experiment',
    click('Submit and start'),
    page.getByRole('row', { name: /^150.* ms [1-9]/ }).first(),
  );
  await recover('Teach', goTo('teach'), page.getByRole('heading', { name: 'Live poll' }));
  await recover('Your Raft', goTo('your-raft'), main('Your Raft'));
  const openSample = () => page.getByRole('link', { name: 'Open Consul' }).click();
  await recover('The sample', openSample, page.getByRole('region', { name: 'Diagnosis' }));
  await recover('This page', goTo('write-raft'), cluster.button('New cluster'));
  expect(loadCount).toBe(1);
});

test('a view waits for its style sheet, and a file that stays missing causes only one reload', async ({ page }) => {
  const recover = await failEachDownload(page, /Practice-.*\.css$/);
  await recover('Practice', () => page.goto('./#practice'), page.getByRole('main', { name: 'Practice' }));
  const ruleCount = () => [...document.styleSheets].find(({ href }) => href?.includes('Practice-'))?.cssRules.length;
  expect(await page.evaluate(ruleCount)).toBeGreaterThan(0);

  await page.route(/Learn-.*\.js$/, (route) => route.abort());
  await Promise.all([page.waitForEvent('load'), page.goto('./#learn')]);
  await expect(page.getByRole('main')).toContainText('Learn couldn’t be downloaded');
  await expect(page.waitForEvent('load', { timeout: 1000 })).rejects.toThrow('Timeout');
});
