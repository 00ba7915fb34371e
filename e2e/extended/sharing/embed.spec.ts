import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, type FrameLocator, type Page } from 'playwright/test';
import { expectAccessible } from '../../support/axe.ts';
import { serve, type Host } from '../../support/host.ts';
import { speedUpClock } from '../../support/fast-clock.ts';

// Somebody else's page on one origin, the picture in a frame from another.

// What an embed must not do would show: start a service worker, keep anything, write an address.
test.use({ serviceWorkers: 'allow' });

const build = new URL('../../../dist', import.meta.url).pathname;
let folder: string;
let host: Host;
let blog: Host;
let complaints: string[];

test.beforeEach(async ({ context }) => {
  folder = await mkdtemp(join(tmpdir(), 'raftarium-'));
  host = await serve({ '/raft/': build }, 'localhost');
  blog = await serve({ '/': folder });
  complaints = [];
  context.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  context.on('weberror', (error) => complaints.push(String(error.error())));
});
test.afterEach(async () => {
  // The whole page, once opened, complains with reason that its host goes away.
  const said = [...complaints];
  await host.close();
  await blog.close();
  await rm(folder, { recursive: true });
  expect(said).toEqual([]);
});

/** @param rest of the address of the picture, from behind `?embed` on */
async function embed(page: Page, rest: string, { width = 720, height = 420 } = {}): Promise<FrameLocator> {
  const source = `${host.address}?embed${rest}`.replaceAll('&', '&amp;');
  await writeFile(
    join(folder, 'index.html'),
    `<!doctype html><title>A course</title><link rel="icon" href="data:,"><h1>Consensus</h1>
     <iframe src="${source}" width="${width}" height="${height}" title="Raft"></iframe>`,
  );
  await page.goto(blog.address);
  const picture = page.frameLocator('iframe');
  await expect(picture.getByRole('button', { name: /^(Play|Pause)$/ })).toBeVisible();
  return picture;
}

const clockOf = (picture: FrameLocator) =>
  picture.getByRole('region', { name: 'Playback controls' }).getByText(/^\d+\.\d{3} s$/);
const secondsOf = async (picture: FrameLocator) => parseFloat(await clockOf(picture).innerText());

test('an embed starts paused, plays, accepts shortcuts, stores nothing, and links to the full app', async ({
  page,
  context,
}) => {
  // Another origin of the same site. A browser may deny storage to a frame of another site, which could then keep nothing anyway.
  await blog.close();
  blog = await serve({ '/': folder }, 'localhost');
  await speedUpClock(page);
  const picture = await embed(page, '#cluster?seed=1&servers=5');
  const address = page.frames()[1]!.url();
  await expect(clockOf(picture)).toHaveText('0.000 s');
  await picture.getByRole('button', { name: 'Step forward one event' }).click();
  await expect(clockOf(picture)).not.toHaveText('0.000 s');
  await picture.getByRole('button', { name: 'Play' }).click();
  await expect(picture.getByRole('heading', { level: 1 })).toHaveText(/^S\d is the leader of term 1/, {
    timeout: 45_000,
  });
  await page.keyboard.press('Space');
  // The button has the focus, so it is the button that the key presses.
  await expect(picture.getByRole('button', { name: 'Play' })).toBeVisible();

  const server = picture.getByRole('button', { name: /^S2, / }).first();
  await page.keyboard.press('2');
  await page.keyboard.press('c');
  await expect(server).toHaveAccessibleName(/down/);
  await page.keyboard.press('Control+z');
  await expect(server).not.toHaveAccessibleName(/down/);
  await server.dblclick();
  await expect(server).toHaveAccessibleName(/down/);

  await page.keyboard.press('s');
  await page.keyboard.press('?');
  await expect(picture.getByRole('dialog')).toHaveCount(0);
  const kept = await page.frames()[1]!.evaluate(async () => ({
    local: localStorage.length,
    session: sessionStorage.length,
    cookie: document.cookie,
    databases: (await indexedDB.databases()).length,
    workers: (await navigator.serviceWorker.getRegistrations()).length,
    address: location.href,
  }));
  expect(kept).toEqual({ local: 0, session: 0, cookie: '', databases: 0, workers: 0, address });
  expect(await context.cookies()).toEqual([]);

  await test.step('Open leads to the whole page at this very moment', async () => {
    const clock = await clockOf(picture).innerText();
    expect(clock).not.toBe('0.000 s');
    const headline = await picture.getByRole('heading', { level: 1 }).innerText();
    const opened = context.waitForEvent('page');
    await picture.getByRole('link', { name: `Open in Raftarium at ${clock} (new tab)` }).click();
    const whole = await opened;
    await expect(whole.getByRole('region', { name: 'Playback controls' }).getByText(clock)).toBeVisible();
    await expect(whole.getByRole('heading', { level: 1 })).toHaveText(headline);
    expect(whole.url()).toMatch(/^http:\/\/localhost:\d+\/raft\/#1/);
    expect(await whole.evaluate(() => window.opener === null)).toBe(true);
  });
});

test('an embed works when storage is blocked', async ({ page, context }) => {
  await context.addInitScript(() => {
    if (window.self === window.top) return;
    for (const name of ['localStorage', 'sessionStorage', 'caches', 'indexedDB'])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('The operation is insecure.', 'SecurityError');
        },
      });
  });
  await speedUpClock(page);
  const picture = await embed(page, '&autoplay#cluster?seed=1&servers=3');
  await expect.poll(() => secondsOf(picture)).toBeGreaterThan(0.05);
  await expect(picture.getByText(/Browser storage/)).toHaveCount(0);
});

test('the attributes: a span that plays by itself and stops at its end, a theme, a view', async ({ page }) => {
  await speedUpClock(page);
  const picture = await embed(page, '&autoplay&from=0.1&to=0.3&theme=dark&view=logs#cluster?seed=1&servers=5');
  await expect(clockOf(picture)).toHaveText('0.300 s', { timeout: 45_000 });
  await expect(picture.getByRole('button', { name: 'Play' })).toBeVisible();
  await expect(picture.getByRole('region', { name: 'Logs' })).toBeVisible();
  await expect(picture.getByRole('button', { name: /^S1, / })).toHaveCount(0);
  expect(await page.frames()[1]!.evaluate(() => document.documentElement.dataset['theme'])).toBe('dark');
  // Once more from its beginning. The page itself looks out for that: who asks it now and then may ask too late.
  const beginsAnew = clockOf(picture).evaluate(
    (clock) =>
      new Promise<void>((done) => {
        const look = () => parseFloat(clock.textContent) < 0.3 && done();
        new MutationObserver(look).observe(clock, { characterData: true, childList: true, subtree: true });
      }),
  );
  await picture.getByRole('button', { name: 'Play' }).click();
  await beginsAnew;
  await expect(clockOf(picture)).toHaveText('0.300 s', { timeout: 45_000 });
});

test('a scenario by its name, in the space-time and cluster views, plays to its end and restarts', async ({ page }) => {
  const picture = await embed(page, '&view=round#figure-8?at=0.05&view=space-time');
  await expect(picture.getByText('Figure 8 without the commit rule')).toBeVisible();
  await expect(clockOf(picture)).toHaveText('0.050 s');

  await test.step('an invalid parameter is reported', async () => {
    await expect(picture.getByText(/expected cluster, logs or space-time/)).toBeVisible();
  });

  await test.step('the space-time diagram without tools, and back from it by its key', async () => {
    await expect(picture.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
    await expect(
      picture.getByRole('button', { name: /Collapse heartbeats|Zoom to causes|Back to cluster/ }),
    ).toHaveCount(0);
    await picture.getByRole('button', { name: 'Step forward one event' }).focus();
    await page.keyboard.press('e');
    await expect(picture.getByRole('button', { name: /^S1, / }).first()).toBeVisible();
  });

  await test.step('a run by hand plays what is known of it, and at its end from its beginning', async () => {
    const forward = picture.getByRole('button', {
      name: 'Step forward one event (unavailable: this is the end of the run)',
    });
    await expect(forward).toHaveCount(0);
    // The strip is a slider through all that is known.
    await picture.getByRole('slider', { name: 'Playback position' }).press('End');
    await expect(forward).toHaveAttribute('aria-disabled', 'true');
    const end = await secondsOf(picture);
    expect(end).toBeGreaterThan(0.05);
    await forward.focus();
    await page.keyboard.press('Shift+ArrowRight');
    await expect(picture.getByText('This is the end of the run. Press Play to watch it again.')).toBeVisible();
    await picture.getByRole('button', { name: 'Play' }).click();
    await expect(picture.getByRole('button', { name: 'Pause' })).toBeVisible();
    expect(await secondsOf(picture)).toBeLessThan(end);
    await expect(forward).toHaveCount(0);
    await expect(picture.getByText(/manual clock/)).toHaveCount(0);
  });
});

test('a run by hand plays by itself from its beginning when its link leads to its end', async ({ page }) => {
  const picture = await embed(page, '&autoplay&from=0.05#figure-8?at=99');
  await expect(picture.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect.poll(() => secondsOf(picture)).toBeGreaterThan(0.05);
  await expect(picture.getByText(/manual clock/)).toHaveCount(0);
});

test('a frame of any size holds all of it, and axe finds nothing', async ({ page }) => {
  await page.goto(`${host.address}?embed#figure-8?at=0.05`);
  for (const { width, height, logs } of [
    { width: 320, height: 240, logs: false },
    { width: 320, height: 420, logs: false },
    { width: 520, height: 400, logs: true },
    { width: 720, height: 420, logs: true },
    { width: 1000, height: 640, logs: true },
  ])
    await test.step(`${width} x ${height}`, async () => {
      await page.setViewportSize({ width, height });
      await expect(page.getByRole('button', { name: /^S5, / }).first()).toBeVisible();
      await expect(page.getByRole('grid')).toHaveCount(logs ? 1 : 0);
      // A window of another size is laid out in the next frame, and what is measured there in the one after it.
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      for (const name of [/^S1, /, 'Play', 'Step back one event', 'Step forward one event', /^Open/]) {
        const box = (await page
          .getByRole(String(name).includes('Open') ? 'link' : 'button', { name })
          .first()
          .boundingBox())!;
        expect(box.x).toBeGreaterThanOrEqual(0);
        expect(box.x + box.width).toBeLessThanOrEqual(width);
        expect(box.y + box.height).toBeLessThanOrEqual(height);
        expect(Math.min(box.width, box.height)).toBeGreaterThanOrEqual(24);
      }
      const scrolls = await page.evaluate(() => {
        const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
        return scrollWidth > clientWidth || scrollHeight > clientHeight;
      });
      expect(scrolls).toBe(false);
      await expectAccessible(page);
    });
});
