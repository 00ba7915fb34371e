import type { Locator, Page } from 'playwright/test';
import { expect, test } from '../../support/test.ts';

/** “Check yourself”, opened at a topic. */
async function openTopic(page: Page, topic: string): Promise<Locator> {
  await page.goto('./#lessons');
  await page.getByRole('dialog').getByRole('button', { name: 'Check yourself' }).first().click();
  const quiz = page.getByRole('dialog', { name: 'Check yourself' });
  await quiz.getByRole('button', { name: new RegExp(`^${topic}, `) }).click();
  return quiz;
}

test('nothing moves when an answer is chosen, on a phone neither', async ({ page }) => {
  const quiz = await openTopic(page, 'Partitions');
  for (const size of [
    { width: 1366, height: 657 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size);
    // With options that fill their lines.
    await quiz.getByRole('button', { name: /S1 leads term 3 of five servers/ }).click();
    const lockIn = quiz.getByRole('button', { name: 'Lock in' });
    const list = quiz.getByRole('heading', { name: 'Questions here' });
    const places = async () => [await lockIn.boundingBox(), await list.boundingBox()];
    const before = await places();
    for (const option of await quiz.getByRole('radio').all()) {
      await option.press('Space');
      await expect(option).toBeChecked();
      expect(await places()).toEqual(before);
    }
  }
});

test('an answer names its rule, shows its run, and the way back leads to it; then it goes on', async ({ page }) => {
  const quiz = await openTopic(page, 'Elections');
  const heading = quiz.getByRole('heading', { name: /A cluster moves from one room to five continents/ });
  await quiz.getByRole('button', { name: /A cluster moves/ }).click();
  await expect(heading).toBeFocused();
  await page.keyboard.press('1');
  await page.keyboard.press('Enter');
  await quiz.getByRole('button', { name: 'What rule EL-7 says' }).click();
  await expect(quiz.getByRole('status')).toContainText('Messages are far faster than election timeouts');

  await quiz.getByRole('button', { name: 'Show the run that proves it' }).click();
  await expect(quiz).toBeHidden();
  await expect(page.getByText('S2 leads and stays since timeouts take 2 to 4 seconds.')).toBeVisible();
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(heading).toBeVisible();
  await expect(quiz.getByText('Right:')).toBeVisible();
  // What was answered is still the question that was answered.
  await expect(quiz.locator('[aria-current="true"]').last()).toContainText(/A cluster moves.*Answered once, right/);

  await test.step('by keyboard through the topic, then to what was wrong in it', async () => {
    const questions = await quiz.getByRole('complementary').getByRole('listitem').count();
    for (let left = questions - 1; left > 0; left--) {
      await expect(quiz.getByRole('button', { name: 'Next question' })).toBeVisible();
      await page.keyboard.press('Enter');
      await expect(quiz.getByRole('button', { name: 'Lock in' })).toBeVisible();
      await page.keyboard.press('1');
      await page.keyboard.press('Enter');
      await expect(quiz.getByText(/^(Right|Not quite):/).first()).toBeVisible();
    }
    await quiz.getByRole('button', { name: 'Repeat one you got wrong' }).click();
    await expect(quiz.locator('[aria-current="true"]').last()).toContainText('Answered once, not right');
  });
});
