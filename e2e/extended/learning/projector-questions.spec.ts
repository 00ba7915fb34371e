import { expectAccessible } from '../../support/axe.ts';
import { speedUpClock } from '../../support/fast-clock.ts';
import { expect, test } from '../../support/test.ts';
import { Presentation } from '../../support/presentation.ts';

// Tests for presenting a lesson on a projector.
test.use({ viewport: { width: 1920, height: 1080 } });

test.beforeEach(({ page }) => speedUpClock(page));

test('hands are counted privately in the presentation and the notes, then revealed with the correct answer', async ({
  page,
  context,
}) => {
  // Turn off full screen. Opening a window would end it, and the page's grace period for that is too short with the
  // sped-up clock.
  await page.addInitScript(() => Object.defineProperty(Document.prototype, 'fullscreenEnabled', { get: () => false }));
  const presentation = new Presentation(page);
  await presentation.presentLesson('an-ordered-log/logs');
  const pressForNotes = async () =>
    (await Promise.all([context.waitForEvent('page', { timeout: 3000 }), page.keyboard.press('Shift+N')]))[0];
  // Retry once, because the browser may reuse a window of the same name that is still closing.
  const openNotes = () => pressForNotes().catch(pressForNotes);
  const notes = await openNotes();

  await test.step('the notes open in a separate window', async () => {
    await expect(notes.getByRole('heading', { name: 'The replicated log' })).toBeVisible();
    await expect(notes.getByText(/^Step 1 of/)).toBeVisible();
    const lessonNotes = notes.getByRole('region', { name: 'Notes for the whole lesson' });
    const note = await lessonNotes.getByRole('paragraph').first().innerText();
    expect(note.length).toBeGreaterThan(10);
    await expect(presentation.root.getByText(note)).toHaveCount(0);
    await expectAccessible(notes);
  });

  await test.step('the counts stay hidden', async () => {
    await presentation.advanceTo('asking', () => notes.getByRole('button', { name: 'Next', exact: true }).click());
    await presentation.button('Count a hand for A').click();
    // A digit counts one hand for the option at that position, and U undoes the last hand.
    for (const key of ['2', '2', '2', 'u']) await page.keyboard.press(key);
    await expect(presentation.root.getByText('3 answers')).toBeVisible();
    // Going back a step by accident and then forward again keeps the counts.
    await page.keyboard.press('PageUp');
    await expect(presentation.button('Close the round')).toBeHidden();
    await presentation.advanceTo('asking');
    await expect(presentation.button('Close the round')).toBeVisible();
    await expect(presentation.root.getByText('3 answers')).toBeVisible();
    await expect(presentation.options.getByRole('img')).toHaveCount(0);
    await expectAccessible(page);
  });

  await test.step('the notes control the presentation', async () => {
    await notes.getByRole('button', { name: 'Count a hand for B' }).click();
    await notes.getByLabel('Hands for A').fill('12');
    await expect(presentation.root.getByText('15 answers')).toBeVisible();
    await notes.getByRole('button', { name: 'Blank screen' }).click();
    await expect(page.locator('[data-blank]')).toBeVisible();
    await notes.getByRole('button', { name: 'Show screen' }).click();
    await expect(page.locator('[data-blank]')).toBeHidden();
    await notes.getByRole('button', { name: 'Start' }).click();
    await expect(notes.getByRole('button', { name: 'Stop' })).toBeVisible();
  });

  await test.step('the notes reconnect to the presentation', async () => {
    // A reopened notes window gets the current state of the presentation.
    await notes.close();
    const reopenedNotes = await openNotes();
    await expect(reopenedNotes.getByRole('button', { name: 'Stop' })).toBeVisible();
    await expect(reopenedNotes.getByText(/^15 answers/)).toBeVisible();
    await page.mouse.move(900, 500);
    await presentation.button('Exit').click();
    await expect(reopenedNotes.getByRole('status').first()).toHaveText(/^The presentation has closed/);
    await expect(reopenedNotes.getByRole('button', { name: 'Next', exact: true })).toHaveAttribute(
      'aria-disabled',
      'true',
    );
    await page.keyboard.press('F');
    await expect(reopenedNotes.getByText(/^The presentation has closed/)).toBeHidden();
    // The presentation timer is still running.
    await expect(reopenedNotes.getByRole('button', { name: 'Stop' })).toBeVisible();
  });

  await test.step('the correct answer is revealed, with the counts', async () => {
    await page.keyboard.press('Enter');
    await expect(presentation.root).not.toHaveAttribute('data-lesson', 'asking');
    await presentation.advanceTo('explaining');
    await expect(presentation.options).toHaveText([/^A .*80%$/, /^B .*20%$/, /^C .*0%$/]);
    await expect(
      presentation.options.filter({ hasText: 'x=2 first' }).getByRole('img', { name: 'Correct' }),
    ).toBeVisible();
    await expectAccessible(page);
  });
});

test('typed counts are kept however a field is left, and Next shows their bars before the answer', async ({ page }) => {
  const presentation = new Presentation(page);
  await presentation.presentLesson('normal-election/who-campaigns');
  await presentation.advanceTo('asking');
  const headline = presentation.root.getByRole('heading', { level: 1 });
  await expect(headline).not.toContainText('S4');
  await expect(presentation.options).toHaveCount(5);

  // The total is hidden during typing, because it would reveal the first count.
  await page.keyboard.press('v');
  for (const key of ['6', '0', 'Enter', '1', '2', 'Tab', 'Tab', '7', 'Shift+Tab', '3']) await page.keyboard.press(key);
  await expect(presentation.root.getByText('82 answers')).toBeHidden();
  await headline.click();
  await expect(presentation.root.getByText('82 answers')).toBeVisible();

  // The clicker works even while a count has the focus.
  await page.keyboard.press('v');
  await expect(page.getByLabel('Hands for A')).toBeFocused();
  await page.keyboard.press('PageDown');
  await expect(presentation.options).toHaveText(['A S1 73%', 'B S2 15%', 'C S3 4%', 'D S4 9%', 'E S5 0%']);
  await expect(headline).not.toContainText('S4');
  await presentation.advanceTo('explaining');
  await expect(headline).toContainText('S4');
  await expect(presentation.root.getByText('Why the most common mistake, A, is wrong:')).toBeVisible();
});

test('after the last step the presentation names the next lesson, and one more press opens it', async ({ page }) => {
  const presentation = new Presentation(page);
  await presentation.presentLesson('one-leader-per-term/new-votes');
  const endScreen = presentation.root.getByRole('status', { name: 'Lesson complete' });
  await presentation.advanceTo('ended');
  await expect(endScreen.getByRole('heading', { name: /^Next: / })).toBeVisible();
  await expectAccessible(page);
  // Going back shows the last step again.
  await page.keyboard.press('PageUp');
  await expect(endScreen).toBeHidden();
  await presentation.advanceTo('ended');
  await expect(endScreen).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(endScreen).toBeHidden();
  await expect.poll(() => page.url()).toContain('#lesson/catching-up/');
  await expect(presentation.root).toBeVisible();
});

test('the notes below the logs keep the slide’s margin, and their verbs agree', async ({ page }) => {
  const presentation = new Presentation(page);
  await presentation.presentLesson('a-majority/two-down');
  await presentation.advanceTo('explaining');
  const remark = presentation.root.locator('svg text', { hasText: 'S2, S3: store x=2' });
  const margin = (await presentation.root.getByRole('heading', { level: 1 }).boundingBox())!.x;
  await expect.poll(async () => (await remark.boundingBox())!.x).toBeGreaterThanOrEqual(margin - 1);
});
