import type { Locator, Page } from 'playwright/test';
import { expectAccessible } from '../../support/axe.ts';
import { Lesson } from '../../support/lesson.ts';
import { expect, test } from '../../support/test.ts';

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

test('a student finds a real bug on Learn, after a lesson and in Search', async ({ page }) => {
  await test.step('Learn opens the story, whose slides show its figure', async () => {
    await page.goto('./#learn');
    await page.getByRole('link', { name: 'Real bugs' }).click();
    await expect(page.getByRole('link', { name: 'Report on GitHub' })).toHaveCount(12);
    await expectAccessible(page);
    await page.getByRole('link', { name: /^PySyncObj/ }).click();
    await expect(page).toHaveURL(/#pysyncobj-commit-index$/);
    await expect(page.getByRole('heading', { name: /S1 replicates x=1 as entry 2/ })).toBeVisible();
  });

  await test.step('a lesson ends with the bug that breaks its rule', async () => {
    await page.goto('./#lesson/bug-of-2015/summary');
    const lesson = new Lesson(page);
    await lesson.button('Finish').click();
    await lesson.text.getByRole('link', { name: /^Copycat: a new leader/ }).click();
    await expect(page).toHaveURL(/#copycat-early-change$/);
  });

  await test.step('Search finds a bug by its implementation', async () => {
    await page.goto('./#learn');
    await button(page, 'Search').click();
    await page.getByRole('dialog').getByRole('combobox').fill('ratis bug');
    await page.getByRole('option', { name: /^Apache Ratis/ }).click();
    await expect(page).toHaveURL(/#ratis-old-configuration$/);
  });
});

test('a lecturer presents a real bug in a plan, and makes a task from an example', async ({ page }) => {
  await test.step('the plan has its slides', async () => {
    await page.goto('./#teach');
    await page.getByPlaceholder(/^Add a lesson/).fill('real bug nats');
    await page.getByRole('option', { name: /^NATS/ }).click();
    await button(page, 'Present').click();
    await page.getByRole('button', { name: /^Step 1: NATS/ }).click();
    await expect(page.locator('[data-presentation]')).toContainText('Report: github.com/nats-io/nats-server/pull/7600');
    await page.keyboard.press('o');
    await page.getByRole('button', { name: /^Step 3:/ }).click();
    await expect(page.getByText('S1 appends an entry that removes S1 itself').first()).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('an example in the text editor becomes a task', async () => {
    await page.goto('./#steps/elect+S1');
    await page.getByRole('button', { name: 'Show text' }).click();
    await button(page, 'Examples').click();
    await page.getByRole('menuitem', { name: /^HashiCorp Raft: an old request/ }).click();
    await expect(page.getByRole('textbox', { name: 'Steps as text' })).toContainText('check breaks leaderCompleteness');
    await button(page, 'Show list').click();
    await button(page, 'Make it a task').click();
    await expect(page.getByRole('checkbox', { name: /Leader Completeness/ })).toBeChecked();
    await expect(page.getByText(/^Your steps solve the task/)).toBeVisible();
  });
});
