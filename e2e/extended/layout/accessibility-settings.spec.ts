import type { Locator, Page } from 'playwright/test';
import { EMPTY_SLOT_OPACITY } from '#design/entry-looks.ts';
import { ClusterPage, SIDE_PANEL_TABS } from '../../support/cluster.ts';
import { StepsPage } from '../../support/steps.ts';
import { expect, test } from '../../support/test.ts';
import { findTextProblems } from '../../support/text-layout.ts';
import { barButton } from '../../support/viewer.ts';

/**
 * The touch targets. Timeline and log cells are excluded, because a tap anywhere on their grid selects the nearest
 * cell.
 */
const TARGETS =
  'button, a[href], input, select, textarea, summary, [role=button], [role=tab], [role=menuitem], [role=slider], [role=switch]';

/**
 * Lists the visible targets that are less than 44 px wide or high, counting labels and pseudo-elements that enlarge
 * them. Also lists each pair of enlarged targets that overlap.
 */
const findTargetProblems = (page: Page, rootSelector = 'body') =>
  page.evaluate(
    async ([targets, rootSelector]) => {
      // After a resize, layout takes one frame, and components that measure themselves need another.
      await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
      const container = [...document.querySelectorAll(rootSelector!)].at(-1);
      if (container === undefined) return [`no element matches ${rootSelector}`];
      const areas = [...container.querySelectorAll<HTMLElement>(targets!)]
        .filter(
          (element) =>
            element.checkVisibility({ visibilityProperty: true }) &&
            // Skip elements that only screen readers get, and links inside a sentence (the "inline" exception of WCAG
            // 2.5.8).
            element.closest('.visually-hidden') === null &&
            element.closest('p')?.querySelector(':scope > a') !== element &&
            // A step's text has a button for every answer in its picture (the "equivalent" exception of WCAG 2.5.8).
            element.closest('[aria-label="Picture"] svg') === null &&
            // The skip link is visible only while it has the keyboard focus.
            !(element.matches('[href="#playback"]') && document.activeElement !== element),
        )
        .map((element) => {
          const ownBox = element.getBoundingClientRect();
          let [left, top, right, bottom] = [ownBox.left, ownBox.top, ownBox.right, ownBox.bottom];
          const widen = (to: { left: number; top: number; right: number; bottom: number }) => {
            left = Math.min(left, to.left);
            top = Math.min(top, to.top);
            right = Math.max(right, to.right);
            bottom = Math.max(bottom, to.bottom);
          };
          for (const pseudo of ['::before', '::after']) {
            const style = getComputedStyle(element, pseudo);
            if (style.content === 'none' || style.position !== 'absolute') continue;
            // A link can stretch over a whole card, in which case the card positions the pseudo-element.
            const anchor = getComputedStyle(element).position === 'static' ? element.offsetParent! : element;
            const anchorBox = anchor.getBoundingClientRect();
            const x = anchorBox.left + anchor.clientLeft + parseFloat(style.left);
            const y = anchorBox.top + anchor.clientTop + parseFloat(style.top);
            widen({ left: x, top: y, right: x + parseFloat(style.width), bottom: y + parseFloat(style.height) });
          }
          const isWidened = bottom - top > ownBox.height + 1 || right - left > ownBox.width + 1;
          // A label may be far from its input, so the space between them is not a target that others could overlap.
          const ownArea = { left, top, right, bottom };
          if (element.matches('input')) {
            const label = element.closest('label') ?? document.querySelector(`label[for="${element.id}"]`);
            if (label) widen(label.getBoundingClientRect());
          }
          const name = element.getAttribute('aria-label') ?? (element.innerText || element.tagName);
          return { name: name.trim(), left, top, right, bottom, isWidened, ownArea };
        })
        .filter(({ left, right, top, bottom }) => right > left && bottom > top);
      if (areas.length === 0) return [`${rootSelector} has no visible target`];
      const size = ({ left, top, right, bottom }: (typeof areas)[number]) =>
        `${Math.round(right - left)} x ${Math.round(bottom - top)}`;
      const smallAreas = areas.filter(
        ({ left, top, right, bottom }) => Math.round(right - left) < 44 || Math.round(bottom - top) < 44,
      );
      const widenedAreas = areas
        .filter(({ isWidened }) => isWidened)
        .map(({ name, ownArea }) => ({ name, ...ownArea }));
      const overlaps = widenedAreas.flatMap((a, i) =>
        widenedAreas
          .slice(i + 1)
          .filter(
            (b) =>
              Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
              Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1,
          )
          .map((b) => `${a.name} overlaps ${b.name}`),
      );
      return [...smallAreas.map((area) => `${area.name}: ${size(area)}`), ...overlaps];
    },
    [TARGETS, rootSelector],
  );

const horizontalOverflow = (page: Page) =>
  page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);

/** Expects large enough touch targets in the last element that matches `rootSelector`, and no horizontal scrolling. */
async function expectTouchFriendly(page: Page, label: string, rootSelector = 'body'): Promise<void> {
  await expect.poll(() => findTargetProblems(page, rootSelector), { message: label, timeout: 5_000 }).toEqual([]);
  expect(await horizontalOverflow(page), label).toBeLessThanOrEqual(0);
}

const PHONES = [
  { width: 320, height: 640 },
  { width: 390, height: 844 },
] as const;
const TABLETS = [{ width: 820, height: 1180 }] as const;

test.describe('on a touch screen', () => {
  // Reduced motion avoids waiting for transitions.
  test.use({ viewport: TABLETS[0], hasTouch: true, isMobile: true, contextOptions: { reducedMotion: 'reduce' } });

  for (const [device, sizes] of Object.entries({ phones: PHONES, tablets: TABLETS }))
    test(`on ${device} touch targets are at least 44 px, and nothing scrolls sideways`, async ({ page }) => {
      const cluster = new ClusterPage(page);
      await cluster.open({ seed: 6 });
      const checkAllSizes = async (label: string, rootSelector?: string) => {
        for (const size of sizes) {
          await page.setViewportSize(size);
          await expectTouchFriendly(page, `${label}, ${size.width} x ${size.height}`, rootSelector);
        }
      };
      // The event that the run stops at stays selected.
      await cluster.pressUntil('Shift+ArrowRight', async () => /is the leader/.test(await cluster.state.innerText()));
      await checkAllSizes('the run');
      for (const name of SIDE_PANEL_TABS) {
        await cluster.openPanel(name);
        await checkAllSizes(name);
      }
      await cluster.tap(1);
      await expect(cluster.cardAction('Write')).toBeVisible();
      await checkAllSizes('a server’s card', '[role=menu]');
      await page.keyboard.press('Escape');
      await checkAllSizes('a selection');
      await cluster.longPress(1);
      await checkAllSizes('the server menu', '[role=menu]');
      await page.keyboard.press('Escape');
      await cluster.button('More playback actions').tap();
      await checkAllSizes('the playback menu', '[role=menu]');
      await page.keyboard.press('Escape');
      await cluster.button('Menu').tap();
      await expect(page.getByRole('switch').first()).toBeVisible();
      await checkAllSizes('the app bar’s menu', ':popover-open');
      await page.keyboard.press('Escape');
      for (const [key, name] of [
        ['?', 'Keyboard shortcuts'],
        ['Shift+G', 'Run until'],
        ['s', 'Share this run'],
      ] as const) {
        await page.keyboard.press(key);
        await expect(page.getByRole('dialog')).toBeVisible();
        await expect(page.getByRole('heading', { name }).first()).toBeVisible();
        await checkAllSizes(name, 'dialog[open], [role=dialog]');
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toBeHidden();
      }
      await page.keyboard.press('Shift+Q');
      await expect(page.getByRole('radio').first()).toBeVisible();
      await checkAllSizes('the model checker');
    });

  test('touch targets are at least 44 px in Step by step', async ({ page }) => {
    await page.setViewportSize(PHONES[1]);
    const steps = new StepsPage(page);
    await steps.open();
    await steps.act(1, 'Elect');
    await expect(steps.picture.getByRole('group', { name: 'Ballot' })).toBeVisible();
    await expect(steps.picture).toHaveAttribute('aria-busy', 'false');
    await expectTouchFriendly(page, 'the picture with the ballot');
    await steps.bar.getByRole('button', { name: /^Next: / }).tap();
    await expect(steps.picture.getByRole('button', { name: /^S1, entry 1/ })).toBeVisible();
    await expect(steps.picture).toHaveAttribute('aria-busy', 'false');
    await expectTouchFriendly(page, 'the picture with the logs');
    await page.getByRole('button', { name: '2 steps' }).tap();
    await expectTouchFriendly(page, 'the list', 'aside');
  });

  test('touch targets are at least 44 px on the main pages and in lesson questions', async ({ page }) => {
    const checkAllSizes = async (label: string, rootSelector?: string) => {
      for (const size of [...PHONES, ...TABLETS]) {
        await page.setViewportSize(size);
        await expectTouchFriendly(page, `${label}, ${size.width} x ${size.height}`, rootSelector);
      }
    };
    for (const name of ['Learn', 'Practice', 'Teach', 'Help']) {
      await page.goto(`#${name.toLowerCase()}`);
      await expect(page).toHaveTitle(new RegExp(name));
      await expect(page.getByRole('main').getByRole('link').first()).toBeVisible();
      await checkAllSizes(name);
    }
    // These are the ids of three lesson steps that ask a question.
    for (const step of ['the-cut', 'a-write-to-s1', 'whole-again']) {
      await page.goto(`#lesson/losing-a-leader/${step}`);
      await expect(barButton(page, 'Submit')).toBeVisible();
      await checkAllSizes(step);
    }
  });
});

test.describe('at 200% zoom', () => {
  const [largerViewport, smallerViewport] = [
    { width: 720, height: 450 },
    { width: 640, height: 360 },
  ] as const;
  test.use({ viewport: largerViewport, deviceScaleFactor: 2 });

  test('every playback control, every tab and the logs are reachable', async ({ page }) => {
    const cluster = new ClusterPage(page);
    await cluster.open({ seed: 6 });
    await cluster.skipUntilHeadline(/is the leader/);
    for (const size of [largerViewport, smallerViewport])
      await test.step(`${size.width} x ${size.height}`, async () => {
        await page.setViewportSize(size);
        await expect(cluster.button('Play')).toBeVisible();
        for (const control of [
          ...(await cluster.playbackControls.getByRole('button').all()),
          cluster.speedSelect,
          ...(await page.getByRole('tab').all()),
        ]) {
          if (!(await control.isVisible())) continue;
          const obscuredControl = await control.evaluate((element) => {
            const { left, top, right, bottom } = element.getBoundingClientRect();
            const inside = left >= 0 && top >= 0 && right <= innerWidth + 1 && bottom <= innerHeight + 1;
            const topElement = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
            return inside && element.contains(topElement) ? '' : element.outerHTML.slice(0, 80);
          });
          expect(obscuredControl, 'the control is in the viewport and not covered').toBe('');
        }
        await cluster.button('Show the logs').click();
        await expect(page.getByRole('grid', { name: 'Logs of all servers' })).toBeInViewport();
        expect(await horizontalOverflow(page)).toBeLessThanOrEqual(0);
        await cluster.button('Show the cluster').click();
      });
  });
});

test('at 200% and 400% zoom, both modes of the Playground have room for their picture and controls', async ({
  page,
}) => {
  const sizes = [
    { width: 683, height: 328 },
    { width: 320, height: 256 },
  ];
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const steps = new StepsPage(page);
  await steps.open({ servers: 3 });
  for (const [mode, bar] of [
    ['Step by step', steps.bar],
    ['Live', new ClusterPage(page).playbackControls],
  ] as const) {
    await page.getByRole('radio', { name: mode }).click();
    for (const size of sizes) {
      await page.setViewportSize(size);
      await expect(async () => {
        const box = async (locator: Locator) => (await locator.boundingBox())!;
        const [barBox, lastButton] = [await box(bar), await box(bar.getByRole('button').last())];
        const server = await box(page.getByRole('button', { name: /^S1, / }).first());
        expect(lastButton.x + lastButton.width).toBeLessThanOrEqual(barBox.x + barBox.width);
        expect(server.y + server.height).toBeLessThanOrEqual(barBox.y);
        // The page scrolls at 400%, so the window's edge may clip text.
        expect((await findTextProblems(page)).filter((problem) => !problem.endsWith('is clipped'))).toEqual([]);
      }, `${mode}, ${size.width} x ${size.height}`).toPass({ timeout: 15_000 });
    }
  }
});

test('in forced-colors mode, no text is drawn on a backplate of its own color', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  const cluster = new ClusterPage(page);
  await page.goto('#figure-8?view=cluster');
  /**
   * Lists the controls with a custom background whose text gets a system-colored backplate, which `forced-color-adjust:
   * none` prevents.
   */
  const findBackplatedText = () =>
    page.evaluate(() => {
      const pageBackground = getComputedStyle(document.body).backgroundColor;
      return [...document.querySelectorAll<HTMLElement>('button, a, [role=tab], label span, kbd')]
        .filter((element) => element.checkVisibility() && element.innerText.trim() !== '')
        .filter((element) => {
          const { backgroundColor, forcedColorAdjust } = getComputedStyle(element);
          const hasCustomBackground = backgroundColor !== pageBackground && !/, 0\)$/.test(backgroundColor);
          return hasCustomBackground && forcedColorAdjust !== 'none';
        })
        .map((element) => element.innerText);
    });
  await expect(cluster.server(5)).toBeVisible();
  expect(await findBackplatedText()).toEqual([]);
  await cluster.switchToLive();
  await expect(cluster.button('More')).toBeVisible();
  expect(await findBackplatedText()).toEqual([]);
  await page.keyboard.press('Shift+S');
  await expect(page.getByRole('region', { name: 'Guided lessons' })).toBeVisible();
  expect(await findBackplatedText()).toEqual([]);
});

test('in forced-colors mode, an empty slot has no fill, and no text is on a pattern', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  const paintsOf = (selector: string, property: 'fill' | 'stroke') =>
    page
      .locator(selector)
      .evaluateAll((shapes, name) => [...new Set(shapes.map((shape) => getComputedStyle(shape)[name]))], property);
  const emptySlots = `svg [fill-opacity="${EMPTY_SLOT_OPACITY}"]`;
  async function expectPlainShapes(): Promise<void> {
    await expect.poll(() => paintsOf(emptySlots, 'fill')).toEqual(['none']);
    expect(await paintsOf(emptySlots, 'stroke')).not.toContain('none');
    expect((await paintsOf('svg [data-term] *', 'fill')).join()).not.toContain('term-pattern');
  }
  await page.goto('#figure-8?view=cluster');
  const cluster = new ClusterPage(page);
  await expect(cluster.server(5)).toBeVisible();
  await expectPlainShapes();
  await cluster.switchToLive();
  await expect(page.locator('[role=gridcell][data-state=missing]').first()).toBeVisible();
  await expectPlainShapes();
});

test('with reduced motion nothing moves by itself, even in a lesson', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // An animation on another timeline follows the scroll position, so it doesn't move by itself.
  const countAnimations = () =>
    page.evaluate(
      () =>
        document
          .getAnimations()
          .filter(({ playState, timeline }) => playState === 'running' && timeline === document.timeline).length,
    );
  const cluster = new ClusterPage(page);
  await page.goto('#cluster?seed=6');
  await expect(cluster.button('Play')).toBeFocused();
  for (let presses = 0; presses < 4; presses++) {
    await cluster.button('Next key event').click();
    expect(await countAnimations()).toBe(0);
  }
  await page.goto('about:blank');
  await page.goto('#lesson/losing-a-leader/the-cut');
  await barButton(page, 'Submit').waitFor();
  expect(await countAnimations()).toBe(0);
  // Some views load late. After that, the page must look the same two frames apart.
  await expect(async () => {
    const before = await page.screenshot();
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    expect((await page.screenshot()).equals(before)).toBe(true);
  }).toPass();
});
