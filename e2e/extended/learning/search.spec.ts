import type { Locator, Page } from 'playwright/test';
import { Cluster } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

/** The search as a person uses it: the focus stays in its field, which names the result that Enter opens. */
class Search {
  readonly whole: Locator;
  readonly field: Locator;
  readonly active: Locator;

  constructor(page: Page) {
    this.whole = page.getByRole('dialog', { name: 'Search', exact: true });
    this.field = this.whole.getByRole('combobox', { name: 'Search' });
    this.active = this.whole.getByRole('option', { selected: true });
  }

  group(name: string): Locator {
    return this.whole.getByRole('group', { name });
  }
}

test('a word of the textbook leads to lessons, rules, acts and questions', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  const search = new Search(page);

  await test.step('/ opens it; a word with a mistake in it says what it means and where it is shown', async () => {
    await page.keyboard.press('/');
    await expect(search.group('Elections').getByRole('option', { name: 'Majority' })).toBeVisible();
    await page.keyboard.type('quorom');
    await expect(search.whole.getByText('This is for “quorum”.')).toBeVisible();
    await expect(search.whole.getByText('Any two majorities share a server.')).toBeVisible();
    await expect(search.active).toContainText('A majority keeps the system up');
    await expect(search.field).toBeFocused();
    await expectAccessible(page);
  });

  await test.step('arrows choose, all of a kind can be had, Escape leads back and then out', async () => {
    const lessons = search.group('Lessons').getByRole('option');
    const few = await lessons.count();
    await page.keyboard.press('ArrowDown');
    await expect(search.active).toContainText('How many servers?');
    await search
      .group('Lessons')
      .getByRole('option', { name: /^All \d+$/ })
      .click();
    await expect.poll(() => lessons.count()).toBeGreaterThan(few);
    await expect(search.group('Rules')).toBeHidden();
    await page.keyboard.press('Escape');
    await expect(search.group('Rules')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(search.whole).toBeHidden();
  });

  await test.step('a rule opens in the side panel', async () => {
    await page.keyboard.press('Control+k');
    await search.field.fill('rv-3');
    await expect(search.active).toContainText('RV-3');
    await page.keyboard.press('Enter');
    await expect(search.whole).toBeHidden();
    await expect(page.getByText('Section: §5.4.1')).toBeVisible();
  });

  await test.step('an act is done, or says what it needs', async () => {
    const crash = async () => {
      await page.keyboard.press('/');
      await search.field.fill('crash');
      await search
        .group('Actions')
        .getByRole('option', { name: /^Crash/ })
        .click();
    };
    await crash();
    await expect(page.getByText('Select a server first: press its number.')).toBeVisible();
    await page.keyboard.press('2');
    await crash();
    await expect(page.getByRole('button', { name: /^S2, down/ }).first()).toBeVisible();
  });

  await test.step('a question opens in the words that were found', async () => {
    await page.keyboard.press('/');
    await search.field.fill('buy one more');
    await expect(search.active).toContainText('How many failures do six survive?');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { name: /How many failures do six survive/ })).toBeVisible();
  });
});

test('from the lessons a step of a lesson is found and opened; what is nowhere is said', async ({ page }) => {
  const search = new Search(page);
  await page.goto('./#lessons');
  await page.getByRole('button', { name: 'Search everything' }).click();
  await expect(search.group('Elections')).toBeVisible();
  await search.field.fill('pizza');
  await expect(search.whole.getByText('Nothing about “pizza”.')).toBeVisible();
  await search.whole.getByRole('option', { name: 'Heartbeat' }).click();
  await expect(search.field).toHaveValue('Heartbeat');
  await expect(search.active).toContainText('Losing a leader');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1, name: 'Losing a leader' })).toBeVisible();
  await expect(page.getByText(/^Step 1 of \d+$/).first()).toBeVisible();
});
