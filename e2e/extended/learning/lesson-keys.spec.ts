import { speedUpClock } from '../../support/fast-clock.ts';
import { Lesson } from '../../support/lesson.ts';
import { expect, test } from '../../support/test.ts';
import { expectStep } from '../../support/viewer.ts';

test.beforeEach(({ page }) => speedUpClock(page));

test('Space and Page Down scroll through a step’s text before they continue', async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 340 });
  const lesson = new Lesson(page);
  await lesson.open('two-writes');
  await lesson.expectPhase('asking');
  await page.keyboard.press('a');
  await page.keyboard.press('Enter');
  await lesson.expectPhase('explaining');
  const heading = lesson.headline;
  const cue = page.getByText('Scroll down', { exact: true });
  await expect(cue).toBeVisible();
  await expect(heading).toBeInViewport();

  await page.keyboard.press('Space');
  await expect(heading).not.toBeInViewport();
  await page.keyboard.press('PageUp');
  await expect(heading).toBeInViewport();
  await expectStep(page, 2);

  // Every `down` after the first is a repeat, as when the key is held.
  for (let i = 0; i < 20; i++) await page.keyboard.down('PageDown');
  await page.keyboard.up('PageDown');
  await expect(cue).toBeHidden();
  await expectStep(page, 2);
  await page.keyboard.press('PageDown');
  await expectStep(page, 3);
});
