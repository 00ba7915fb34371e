import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright/test';
import { PNG } from 'pngjs';
import { expectAccessible } from '../../support/axe.ts';
import { expectStill } from '../../support/stillness.ts';
import { expect, test } from '../../support/test.ts';
import { imitateTranslation } from '../../support/translation.ts';

/** The sale runs in slow motion, and an election can take several attempts. */
const ELECTION = { timeout: 60_000 };

const saleOf = (page: Page): Locator => page.getByRole('group', { name: 'Your Raft, running' });
const button = (page: Page, name: string): Locator => page.locator('#raft').getByRole('button', { name, exact: true });

async function openEnding(page: Page): Promise<Locator> {
  await page.goto('invent-raft.html#raft');
  await page.locator('.island-ending:not([data-island])').waitFor();
  return saleOf(page);
}

test('on a phone, the sale starts when asked, outlives its leader, and opens in the Playground', async ({ page }) => {
  test.slow();
  await page.setViewportSize({ width: 390, height: 664 });
  const sale = await openEnding(page);
  await expectStill(sale);
  expect(page.workers()).toHaveLength(1);
  await imitateTranslation(page);
  await sale.getByRole('button', { name: 'Start' }).click();
  await expect(sale).toBeInViewport({ ratio: 0.99 });
  await sale.getByRole('button', { name: 'Crash S1' }).click();
  await expect(sale.getByRole('status')).toContainText(/S[23] leads term/, ELECTION);
  await expect(sale).toContainText(/none twice.*Still selling/, ELECTION);

  await page.evaluate(() => scrollTo(0, 0));
  await expectStill(sale);
  const count = await sale.getByText('seats sold').textContent();
  await sale.scrollIntoViewIfNeeded();
  await expect(sale).not.toContainText(count!);

  await page.getByRole('link', { name: 'Open this cluster in the Playground' }).click();
  await expect(page.getByText(/S[23] is the leader of term/).first()).toBeVisible();
});

test('the keyboard pauses the sale, plays a rule’s attack, and returns to the same sale', async ({ page }) => {
  const sale = await openEnding(page);
  await button(page, 'Start').press('Enter');
  await expect(sale).toContainText('crash the leader');
  for (const key of ['Enter', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(button(page, 'Reconnect S1')).toBeFocused();
  await expectStill(sale);
  await expectAccessible(page);

  await page.getByRole('switch', { name: /^5/ }).press('Space');
  await expect(page.getByRole('group', { name: 'Without rule 5' })).toBeVisible();
  const firstRule = page.getByRole('switch', { name: /^1/ });
  await firstRule.press('Space');
  await expect(page.getByRole('switch', { checked: false })).toHaveCount(1);
  await expect(page.getByText('Without rule 1, a seat is sold twice')).toBeVisible(ELECTION);
  await button(page, 'Close').click();
  await expect(firstRule).toBeFocused();
  await expect(firstRule).toBeChecked();
  await expect(button(page, 'Reconnect S1')).toBeVisible();
});

test('with reduced motion, seats are sold while no message moves', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const sale = await openEnding(page);
  await button(page, 'Start').click();
  await expect(sale).toContainText('crash the leader');
  const placeCount = await sale.evaluate(async (element) => {
    const places = new Set<string>();
    const banner = element.querySelector('.banner')!;
    for (const counts = new Set(); counts.size < 3; counts.add(banner.textContent)) {
      for (const { style } of element.querySelectorAll<HTMLElement>('.running-message')) places.add(style.transform);
      await new Promise(requestAnimationFrame);
    }
    return places.size;
  });
  expect(placeCount).toBe(2);
});

test('if the sale’s worker fails to load, the page says so, and Start tries again', async ({ page, context }) => {
  const sale = await openEnding(page);
  await context.route(/entry-.*\.js$/, (route) => route.abort());
  await button(page, 'Start').click();
  await expect(sale.getByRole('status')).toContainText('The servers failed to load');
  await context.unroute(/entry-.*\.js$/);
  await button(page, 'Start').click();
  await expect(sale).toContainText('crash the leader');
});

test('only the header counts the reader’s rules, and the card is saved as a picture', async ({ page }) => {
  await openEnding(page);
  await page.locator('#votes-a > summary').click();
  await expect(page.getByRole('banner')).toContainText('Your rules: 1 of 6', ELECTION);
  await expect(page.locator('#votes-a caption')).toHaveText('The rules so far');
  const download = page.waitForEvent('download');
  await button(page, 'Save my rules as a picture').click();
  expect(PNG.sync.read(readFileSync(await (await download).path())).width).toBe(1200);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the ending has its picture, its rules and its glossary, and no dead controls', async ({ page }) => {
    await page.goto('invent-raft.html#result');
    await expect(page.getByText('With all six rules, the checker finds no way')).toBeInViewport();
    await expect(saleOf(page).getByRole('img')).toHaveAccessibleName(/seat 3, Cy, no ticket/);
    await expect(page.getByRole('heading', { name: 'All six rules' })).toBeVisible();
    await expect(page.locator('#raft :is(button, input):visible')).toHaveCount(0);
    await expect(page.getByText('State Machine Safety')).toBeHidden();
    await page.getByText('Your rules in the paper’s words').click();
    await expect(page.getByText('State Machine Safety')).toBeVisible();
    await expect(page.getByRole('link', { name: 'replace servers' })).toHaveAttribute('href', './#learn/membership');
  });
});
