import type { Locator, Page } from 'playwright/test';
import { expectAccessible } from '../../support/axe.ts';
import { Lesson } from '../../support/lesson.ts';
import { chooseOutput } from '../../support/share.ts';
import { expect, test } from '../../support/test.ts';
import { findTextProblems } from '../../support/text-layout.ts';
import { barButton, barOf, chooseInBar, expectStep, textOf } from '../../support/viewer.ts';

const LAPTOP = { width: 1366, height: 657 };
const PHONE = { width: 390, height: 664 };

/** Five servers, and 13 steps without captions. */
const SPLIT_VOTE =
  '#1AAIQEonkvdVBT8IwFAfwr7Ls4uWR9LUdTI_qwXgxAZUD47BAkSnQuRYIMRK_hl_PT2K7TrLoYIkys8Me2_7dr6_NGCBQpKwThsg5BIAwCGASz5QYAjGHj4SQPsL5bTIXnlxqr4fX2tSmfIl8JbKVyCL_DF9P2uks3ogxArEZgXmSlpOsKsl-JFmeZHB3KWaJeci88uPtXXld8bwUSt9LLTwtzXDbDoWxe8aMOMnk3Eog8rW0A9tikwpTRn4pG_nmxnqajKb5nXWc6GTxkF9VT0lqLpIdiTqSpGBPKctPfV5Lo4dp9Ai0oluyxR0qKKFYJYpXotgXih8R1XamNoQXWaymXi-4GtmivPDBLsVcKg7chFyXZTGvTm2zq-eFTcyrFThUWNvs6h3AmtgBxa48BXHAlIlHMdKJXOQ63IbkgA736LpCpXKh_qJEAjc7Js2ZK-ubyGwfizbJwoKFJRb_xmKVLF73oTkGi5YWlf9qUfl_dI-VmLSGWd1N2mw3fRgwDvTU_LL_a8PhJw';

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } });

/** Returns the places of the three buttons that every step has. Hint may take room from the start of a phone's main button. */
async function buttonPlaces(page: Page): Promise<unknown[]> {
  const buttons = barOf(page).getByRole('button');
  if (page.viewportSize()!.width === LAPTOP.width)
    return buttons.evaluateAll((all) =>
      all.slice(-3).map((button) => button.getBoundingClientRect().toJSON() as unknown),
    );
  const { x, y, width } = (await buttons.last().boundingBox())!;
  return [await buttons.nth(0).boundingBox(), await buttons.nth(1).boundingBox(), { right: Math.round(x + width), y }];
}

const pictureBoxOf = async (page: Page) => (await page.locator('[data-step-picture]').boundingBox())!;

/** Expects the element to be on the screen, with nothing over its center or its corners. */
async function expectUncovered(locator: Locator): Promise<void> {
  await expect(locator).toBeInViewport({ ratio: 1 });
  const findCovers = (): Promise<string[]> =>
    locator.evaluate((element) => {
      const inset = 4;
      const { left, right, top, bottom } = element.getBoundingClientRect();
      return [left + inset, (left + right) / 2, right - inset]
        .flatMap((x) => [top + inset, (top + bottom) / 2, bottom - inset].map((y) => document.elementFromPoint(x, y)!))
        .filter((hit) => !element.contains(hit))
        .map((hit) => hit.outerHTML.slice(0, 80));
    });
  await expect.poll(findCovers).toEqual([]);
}

for (const [device, viewport] of Object.entries({ laptop: LAPTOP, phone: PHONE }))
  test(`on a ${device}, the bar’s buttons never move, an answer doesn’t enlarge the picture, and More doesn’t move it`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    const lesson = new Lesson(page);
    const pictureBox = () => pictureBoxOf(page);
    await lesson.open('logs');
    await lesson.expectPhase('reading');
    const boxes = await buttonPlaces(page);
    expect(boxes).toHaveLength(3);
    const expectSameButtons = async (place: string): Promise<void> =>
      expect(await buttonPlaces(page), place).toEqual(boxes);

    await lesson.button('Next').click();
    await lesson.expectPhase('asking');
    await expectSameButtons('a question');
    const boxAtQuestion = await pictureBox();
    await page.keyboard.press('a');
    await lesson.submit.click();
    await lesson.expectPhase('explaining');
    await expectSameButtons('its answer');
    // Below the picture, an answer may need more room than its question.
    const boxAtAnswer = await pictureBox();
    expect(boxAtAnswer).toEqual({ ...boxAtQuestion, ...(device === 'phone' && { height: boxAtAnswer.height }) });
    expect(boxAtAnswer.height).toBeLessThanOrEqual(boxAtQuestion.height);

    await page.goto('./#lesson/catching-up/leader-commit');
    await lesson.expectPhase('reading');
    const boxBeforeMore = await pictureBox();
    await lesson.text.getByText('More', { exact: true }).click();
    await expect(lesson.text.locator('details p')).toBeVisible();
    expect(await pictureBox()).toEqual(boxBeforeMore);

    await page.goto('./#lesson/figure-7/all-equal');
    await lesson.expectPhase('board');
    await expectSameButtons('a task');
    await chooseInBar(page, 'Skip');
    await expect(lesson.headline).toHaveText('Lesson complete');
    await expectSameButtons('the summary');

    await page.goto('./#figure-8');
    await expect(barOf(page)).toContainText('1 of 18');
    await expectSameButtons('a story');
  });

test('on a phone that is held sideways, a task has its goal, Hint and Undo on the first screen', async ({ page }) => {
  await page.goto('./#lesson/the-whole-log/lose-a-write');
  await expect(page.getByRole('group', { name: 'Task' })).toHaveAttribute('aria-busy', 'false');
  for (const [width, height] of [
    [750, 342],
    [667, 331],
    [664, 390],
  ] as const)
    await test.step(`${width} x ${height}`, async () => {
      await page.setViewportSize({ width, height });
      await expectUncovered(page.getByRole('heading', { name: /^Goal: / }));
      for (const name of ['Hint', 'Undo']) await expectUncovered(barButton(page, name));
    });
});

test('a question gets half of a phone that is held sideways, and its picture doesn’t scroll', async ({ page }) => {
  await page.setViewportSize({ width: 740, height: 340 });
  await page.goto('./#figure-8?slide=10');
  await expectStep(page, 10);
  expect((await textOf(page).boundingBox())!.width).toBe(250);
  await barButton(page, 'Next').click();
  await expectStep(page, 11);
  expect((await textOf(page).boundingBox())!.width).toBe(370);
  await expect(page.locator('[aria-busy=false] svg[data-picture]')).toBeInViewport({ ratio: 1 });
});

test('the cue to scroll is outside the text, and goes away at the text’s end', async ({ page }) => {
  await page.goto('./#figure-8?slide=11');
  const cue = page.getByText('Scroll down', { exact: true });
  for (const viewport of [
    { width: 320, height: 480 },
    { width: 900, height: 260 },
  ]) {
    await page.setViewportSize(viewport);
    await textOf(page).evaluate((text) => text.scrollTo(0, 0));
    await expectUncovered(cue);
    const text = (await textOf(page).boundingBox())!;
    expect((await cue.boundingBox())!.y).toBeGreaterThanOrEqual(text.y + text.height);
    await textOf(page).evaluate((element) => element.scrollTo(0, element.scrollHeight));
    await expect(cue).toBeHidden();
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test('a story’s picture has the room that its longest text leaves, until a question needs it', async ({ page }) => {
    const heightsOf = async (story: string): Promise<number[]> => {
      await page.goto('about:blank');
      await page.goto(`./#steps/elect+S1:+S1+leads./write+x=1:+${story.replaceAll(' ', '+')}`);
      await expectStep(page, 1);
      const first = await pictureBoxOf(page);
      await barButton(page, 'Next').tap();
      await expectStep(page, 2);
      await expect(page.getByText('Scroll down')).toBeHidden();
      return [first.height, (await pictureBoxOf(page)).height];
    };
    const [short, alsoShort] = await heightsOf('S1 appends an entry.');
    const [long, alsoLong] = await heightsOf(
      `S1 appends an entry. ${'No follower has the entry yet. '.repeat(5).trim()}`,
    );
    expect([alsoShort, alsoLong]).toEqual([short, long]);
    expect(short).toBeGreaterThan(480);
    expect(long).toBeLessThan(short! - 60);

    await page.goto('./#figure-8?slide=11');
    await expectStep(page, 11);
    await expectUncovered(textOf(page).getByRole('button', { name: /No, not until/ }));
    expect((await pictureBoxOf(page)).height).toBeGreaterThanOrEqual(264);
  });

  test('a hint doesn’t move a task’s picture', async ({ page }) => {
    await page.goto('./#lesson/an-ordered-log/apply-everywhere');
    const picture = page.getByRole('group', { name: 'Task' });
    await expect(picture).toHaveAttribute('aria-busy', 'false');
    const box = await picture.boundingBox();
    await barButton(page, 'Hint').tap();
    await expect(textOf(page)).toContainText('Hint:');
    expect(await picture.boundingBox()).toEqual(box);
  });

  test('a swipe turns a slide, but neither passes a question nor leaves a task', async ({ page, context }) => {
    const session = await context.newCDPSession(page);
    async function swipe(from: number, to: number): Promise<void> {
      for (const [type, x] of [
        ['touchStart', from],
        ['touchMove', (from + to) / 2],
        ['touchMove', to],
      ] as const)
        await session.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x, y: 200 }] });
      await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    }
    const forward = () => swipe(300, 100);
    const back = () => swipe(100, 300);

    await page.goto('./#figure-8?slide=10');
    await expectStep(page, 10);
    await forward();
    await expectStep(page, 11);
    await forward();
    await back();
    await expectStep(page, 10);

    const lesson = new Lesson(page);
    await lesson.open('logs');
    await lesson.expectPhase('reading');
    await forward();
    await lesson.expectPhase('asking');
    await page.keyboard.press('a');
    await forward();
    await expect(lesson.submit).toBeEnabled();
    await back();
    await expectStep(page, 1);

    await page.goto('./#lesson/figure-7/all-equal');
    await lesson.expectPhase('board');
    for (const move of [forward, back, back]) await move();
    await barButton(page, 'Hint').tap();
    await expectStep(page, 5);
  });

  test('a lesson’s last button names the next lesson', async ({ page }) => {
    await page.goto('./#lesson/figure-7/all-equal');
    await chooseInBar(page, 'Skip');
    await expect(barOf(page).getByRole('button').last()).toHaveText('Next: Log Matching');
    await expect(page.getByText('Next: Log Matching').filter({ visible: true })).toHaveCount(1);
    await expectAccessible(page);
  });
});

test('on an upright tablet, a story’s slider is wide enough to drag', async ({ page }) => {
  await page.setViewportSize({ width: 820, height: 1106 });
  await page.goto('./#figure-8');
  const slider = barOf(page).getByRole('slider');
  await expect.poll(async () => (await slider.boundingBox())?.width).toBeGreaterThan(400);
});

test('a notice doesn’t cover Next', async ({ page }) => {
  await new Lesson(page).open();
  await expectStep(page, 1);
  // A truncated link leaves the lesson open.
  await page.goto(`./${SPLIT_VOTE.slice(0, 20)}`);
  const notice = page.getByRole('list', { name: 'Notifications' }).getByRole('listitem');
  for (const viewport of [LAPTOP, PHONE, { width: 750, height: 342 }]) {
    await page.setViewportSize(viewport);
    await expectUncovered(barButton(page, 'Next'));
    await expect(notice).toBeInViewport();
  }
});

test('Share’s preview of a split vote has every server, its headline and Next inside its frame', async ({ page }) => {
  await page.goto(`./${SPLIT_VOTE}`);
  await expect(page.getByRole('button', { name: /^13 / })).toBeAttached();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const preview = page.getByRole('region', { name: /^Preview/ });
  for (const output of ['Embed', 'Slides'] as const) {
    await chooseOutput(page, output);
    await expect(preview.getByText('S5', { exact: true }).last()).toBeInViewport({ ratio: 1 });
    await expectUncovered(textOf(preview).getByRole('heading'));
    await expectUncovered(barButton(preview, 'Next'));
    const overflow = await preview.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
    expect(overflow, output).toBe(0);
    expect(await findTextProblems(page), output).toEqual([]);
  }
});
