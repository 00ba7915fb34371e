import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright/test';
import { ClusterPage } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

/** Drives the lesson catalog and the quiz. */
class LessonCatalog {
  readonly page: Page;
  readonly lessons: Locator;
  readonly details: Locator;
  readonly quiz: Locator;

  constructor(page: Page) {
    this.page = page;
    this.lessons = page.getByRole('dialog', { name: 'Lessons' });
    this.details = this.lessons.getByRole('complementary', { name: 'Lesson details' });
    this.quiz = page.getByRole('dialog', { name: 'Quiz' });
  }

  async open(): Promise<void> {
    await this.page.keyboard.press('Shift+L');
    await expect(this.cards.first()).toBeVisible();
  }

  async openQuiz(): Promise<void> {
    await this.lessons.getByRole('button', { name: 'Quiz', exact: true }).first().click();
    await expect(this.quiz).toBeVisible();
  }

  get cards(): Locator {
    return this.lessons.getByRole('button', { name: /^Lesson \d+ .* minutes?$/ });
  }
}

const tourOffer = (page: Page) => page.getByRole('group', { name: 'New here?' });

test('a quiz question is answered, explained, exported and deleted; accessible in both themes', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await expect(tourOffer(page)).toBeVisible();
  await expectAccessible(page);
  const catalog = new LessonCatalog(page);
  await catalog.open();
  await expectAccessible(page);
  await catalog.openQuiz();
  const { quiz } = catalog;
  // Every question is available before any lesson is completed.
  await expect(quiz.getByRole('region', { name: 'Leader election' }).getByRole('button').first()).toBeVisible();
  await expectAccessible(page);
  await expect(quiz).toContainText('Your results are stored only on this device.');
  await quiz.getByRole('button', { name: /^Leader election, [1-9]\d* questions?$/ }).click();
  await expect(quiz.getByText(/^Question 1 of \d+$/)).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('1');
  await page.keyboard.press('Enter');
  await expect(quiz.getByText(/^(Correct|Not quite):/).first()).toBeVisible();
  await expect(quiz).toContainText(/Answered (in)?correctly/);
  await expectAccessible(page);

  const download = page.waitForEvent('download');
  await quiz.getByRole('button', { name: 'Export as CSV' }).click();
  const table = await readFile(await (await download).path(), 'utf8');
  expect(table.split('\r\n')[0]).toBe('\uFEFFwhen,question,given,right,misconception');
  // A question is identified by its quiz item and its variant number, as in q01/1.
  expect(table.split('\r\n')[1]).toMatch(/,q\d+\/1,/);

  await quiz.getByRole('button', { name: 'Show an example run' }).click();
  await expect(quiz).toBeHidden();
  await expect(cluster.clock).not.toHaveText('0.000 s');

  await catalog.open();
  await catalog.openQuiz();
  await quiz.getByRole('button', { name: 'Delete progress…' }).click();
  await expect(quiz.getByText('This will delete 1 answer')).toBeVisible();
  await expect(quiz.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await quiz.getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(quiz).toContainText('You have not answered any quiz questions yet.');
});

test('the tour is not offered again after it is ignored, even without storage', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get: () => {
        throw new DOMException('forbidden', 'SecurityError');
      },
    });
  });
  const cluster = new ClusterPage(page);
  await cluster.open();
  await expect(tourOffer(page)).toBeVisible();
  await page.keyboard.press('Shift+S');
  await expect(page.getByRole('dialog', { name: 'Scenarios' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog', { name: 'Scenarios' })).toBeHidden();
  await expect(tourOffer(page)).toHaveCount(0);
});

test('on a phone a lesson’s details fill the screen, and every button is large enough to tap', async ({ browser }) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  await page.goto('#lessons');
  const catalog = new LessonCatalog(page);
  await catalog.cards.nth(1).click();
  await expect(catalog.cards).toHaveCount(0);
  await expect(catalog.details.getByRole('button', { name: 'Start' })).toBeVisible();
  for (const button of await catalog.lessons.getByRole('button').all()) {
    const box = (await button.boundingBox())!;
    expect(Math.min(box.width, box.height), await button.innerText()).toBeGreaterThanOrEqual(44);
  }
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await page.keyboard.press('Escape');
  await expect(catalog.cards.nth(1)).toBeFocused();
  await context.close();
});
