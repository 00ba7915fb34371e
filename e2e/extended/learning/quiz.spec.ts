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
