import type { Page } from 'playwright/test';
import { SYLLABUS_TOPICS } from '#content/lessons/topics.ts';
import type { Lesson } from '#content/lessons/types.ts';
import { IS_FULL_RUN } from '#dev/testing/cases.ts';
import { importContent } from '../../support/content.ts';
import { createTestWithSharedPage, expect } from '../../support/test.ts';
import { findTextProblems } from '../../support/text-layout.ts';

const MIN_FONT_SIZE = 22;

const test = createTestWithSharedPage();
test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

/** The pictures of this lesson have been too small. */
const FORMER_FAILURES = ['a-majority'];

const slideIdsOf = ({ steps }: Lesson): readonly string[] =>
  steps.flatMap(({ id, question }) =>
    (question ? ['question', 'answer'] : ['statement']).map((kind) => `${id}/${kind}`),
  );

/** Checks in every frame, whereas a locator would pause for up to half a second between its attempts. */
const waitForSlide = (page: Page, slide: string): Promise<unknown> =>
  page.waitForFunction((selector) => document.querySelector(selector)?.checkVisibility(), `[data-slide="${slide}"]`, {
    timeout: 15_000,
  });

for (const { id: topic } of SYLLABUS_TOPICS)
  test(`Back reaches every slide in ${topic}, and none has clipped, overlapping, covered or small text`, async ({
    page,
  }) => {
    test.slow();
    const { sweptLessonsWithEveryPart } = await importContent();
    const lessons = sweptLessonsWithEveryPart({ formerFailures: FORMER_FAILURES }).filter(
      (lesson) => lesson.topic === topic,
    );
    if (IS_FULL_RUN) expect(lessons.flatMap(slideIdsOf).length).toBeGreaterThan(10);
    test.skip(lessons.length === 0, 'The sample has no lesson on this topic.');
    const problems: string[] = [];
    for (const lesson of lessons) {
      const [id, slides] = [lesson.id, slideIdsOf(lesson)];
      const previousTitle = await page.title();
      // The sweep goes backward, because going forward plays an animation before each slide.
      await page.goto(`./#lesson/${id}/${slides.at(-1)!.split('/')[0]}`);
      await expect(page).not.toHaveTitle(previousTitle);
      await expect(page.getByRole('button', { name: 'Exit lesson' })).toBeVisible();
      await page.keyboard.press('F');
      if (slides.at(-1)!.endsWith('/answer')) {
        await page.waitForSelector('[data-slide$="/question"]');
        // This goes to the answer without its animation.
        await page.keyboard.press('End');
      }
      for (const [i, slide] of slides.toReversed().entries()) {
        if (i > 0) await page.keyboard.press('PageUp');
        await waitForSlide(page, slide);
        for (const problem of await findTextProblems(page, MIN_FONT_SIZE)) problems.push(`${id}/${slide}: ${problem}`);
      }
      await page.keyboard.press('Escape');
      await expect(page.getByRole('button', { name: 'Exit lesson' })).toBeVisible();
    }
    expect(problems).toEqual([]);
  });
