import type { Locator, Page } from 'playwright/test';
import { expect, test } from '../../support/test.ts';

/** Opens the quiz at a topic. */
async function openTopic(page: Page, topic: string): Promise<Locator> {
  await page.goto('./#lessons');
  await page.getByRole('dialog').getByRole('button', { name: 'Quiz', exact: true }).first().click();
  const quiz = page.getByRole('dialog', { name: 'Quiz' });
  await quiz.getByRole('button', { name: new RegExp(`^${topic}, `) }).click();
  return quiz;
}

test('nothing moves when an answer is chosen, even on a phone', async ({ page }) => {
  const quiz = await openTopic(page, 'Network partitions');
  for (const size of [
    { width: 1366, height: 657 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size);
    // This question has options that fill their lines, so any change in width would rewrap them.
    await quiz.getByRole('button', { name: /S1 is the leader of term 3 in a five-server cluster/ }).click();
    const submit = quiz.getByRole('button', { name: 'Submit answer' });
    const list = quiz.getByRole('heading', { name: 'Questions in this section' });
    const positions = async () => [await submit.boundingBox(), await list.boundingBox()];
    const before = await positions();
    for (const option of await quiz.getByRole('radio').all()) {
      await option.press('Space');
      await expect(option).toBeChecked();
      expect(await positions()).toEqual(before);
    }
  }
});
