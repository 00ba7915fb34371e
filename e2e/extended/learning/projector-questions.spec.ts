import { expectAccessible } from '../../support/axe.ts';
import { speedUpClock } from '../../support/fast-clock.ts';
import { expect, test } from '../../support/test.ts';
import { Presentation } from '../../support/presentation.ts';

// Tests for presenting a lesson on a projector.
test.use({ viewport: { width: 1920, height: 1080 } });

test.beforeEach(({ page }) => speedUpClock(page));

test('votes are tallied privately in the presentation and the notes, then revealed with the correct answer', async ({
  page,
  context,
}) => {
  // Turn off full screen. Opening a window would end it, and the page's grace period for that is too short with the
  // sped-up clock.
  await page.addInitScript(() => Object.defineProperty(Document.prototype, 'fullscreenEnabled', { get: () => false }));
  const presentation = new Presentation(page);
  await presentation.presentLesson('several-copies/stored');
  const pressForNotes = async () =>
    (await Promise.all([context.waitForEvent('page', { timeout: 3000 }), page.keyboard.press('Shift+N')]))[0];
  // Retry once, because the browser may reuse a window of the same name that is still closing.
  const openNotes = () => pressForNotes().catch(pressForNotes);
  const notes = await openNotes();

  await test.step('the notes open in a separate window', async () => {
    await expect(notes.getByRole('heading', { name: 'Why replicate a service?' })).toBeVisible();
    await expect(notes.getByText(/^Step 2 of/)).toBeVisible();
    const lessonNotes = notes.getByRole('region', { name: 'Notes for the whole lesson' });
    const note = await lessonNotes.getByRole('paragraph').first().innerText();
    expect(note.length).toBeGreaterThan(10);
    await expect(presentation.root.getByText(note)).toHaveCount(0);
    await expectAccessible(notes);
  });

  await test.step('the votes for each answer stay hidden', async () => {
    await presentation.advanceTo('asking', () => notes.getByRole('button', { name: 'Next step' }).click());
    expect(await presentation.findSmallText()).toEqual([]);
    await presentation.button(/^A: /).click();
    // A digit counts one vote for the answer with that number, and U undoes the last vote.
    for (const key of ['2', '2', '2', 'u']) await page.keyboard.press(key);
    await expect(presentation.root.getByText('3 votes')).toBeVisible();
    // Going back a step by accident and then forward again keeps the votes.
    await page.keyboard.press('PageUp');
    await expect(presentation.revealButton).toBeHidden();
    await presentation.advanceTo('asking');
    await expect(presentation.revealButton).toBeVisible();
    await expect(presentation.root.getByText('3 votes')).toBeVisible();
    await expect(presentation.voteChart).toBeHidden();
    await expectAccessible(page);
  });

  await test.step('the notes control the presentation', async () => {
    await notes.getByRole('button', { name: 'Add a vote for B' }).click();
    await notes.getByLabel('Votes for A').fill('12');
    await expect(presentation.root.getByText('15 votes')).toBeVisible();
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
    await expect(reopenedNotes.getByText(/^15 votes/)).toBeVisible();
    await page.mouse.move(900, 500);
    await presentation.button('Exit').click();
    await expect(reopenedNotes.getByRole('status').first()).toHaveText(/^The presentation has closed/);
    await expect(reopenedNotes.getByRole('button', { name: 'Next step' })).toHaveAttribute('aria-disabled', 'true');
    await page.keyboard.press('F');
    await expect(reopenedNotes.getByText(/^The presentation has closed/)).toBeHidden();
    // The presentation timer is still running.
    await expect(reopenedNotes.getByRole('button', { name: 'Stop' })).toBeVisible();
  });

  await test.step('the correct answer is revealed, with the votes for each answer', async () => {
    await page.keyboard.press('Enter');
    await expect(presentation.revealButton).toBeHidden();
    await presentation.advanceTo('explaining');
    await expect(presentation.voteChart.getByRole('listitem')).toHaveText([/12 votes, correct/, /3 votes/, /0 votes/]);
    expect(await presentation.findSmallText()).toEqual([]);
    await expectAccessible(page);
  });
});

test('a question in the presentation gives nothing away; votes can be typed, and Enter reveals the answer', async ({
  page,
}) => {
  const presentation = new Presentation(page);
  await presentation.presentLesson('log-replication/appended');
  await presentation.advanceTo('asking');
  await expect(presentation.revealButton).toBeVisible();

  // The usual headline and replica counts would reveal the answer, so they are hidden.
  const headline = presentation.root.getByRole('heading', { level: 1 });
  await expect(headline).toHaveText('Replicating and committing an entry');
  for (const spoiler of await presentation.root.locator('[data-spoiler]').all()) await expect(spoiler).toBeHidden();
  // `data-beyond` marks the part of the timeline after the playhead.
  const placeholder = await presentation.root
    .locator('[data-beyond]')
    .evaluate((element) => getComputedStyle(element, '::after').content);
  expect(placeholder).toContain('Predict first');

  // For a large class, the presenter types the total for each answer in turn. The total is hidden during typing.
  await page.keyboard.press('v');
  for (const votes of ['12', '60']) {
    await page.keyboard.type(votes);
    await page.keyboard.press('Enter');
  }
  await expect(presentation.root.getByText('72 votes')).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(presentation.root.getByText('72 votes')).toBeVisible();
  for (let vote = 0; vote < 72; vote++) await page.keyboard.press('u');

  await page.keyboard.press('3');
  await expect(presentation.root.getByText('1 vote')).toBeVisible();
  // Clicking a server (`data-thing`) focuses it, but C can't crash the server while the question is open.
  await presentation.root.locator('[data-thing]').first().click();
  await page.keyboard.press('c');
  await expect(presentation.root.getByText(/^Press Enter to reveal the answer first/)).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(presentation.revealButton).toBeHidden();
  await presentation.advanceTo('explaining');
  await expect(presentation.voteChart.getByRole('listitem').filter({ hasText: 'correct' })).toHaveText(
    /3, 1 vote, correct/,
  );
  await expect(headline).toHaveText('S1 is the leader of term 1');
});

test('after the last step the presentation names the next lesson, and one more press opens it', async ({ page }) => {
  const presentation = new Presentation(page);
  await presentation.presentLesson('several-copies/agree');
  const endScreen = presentation.root.getByRole('status', { name: 'Lesson complete' });
  await presentation.advanceTo('ended');
  await expect(endScreen.getByRole('heading', { name: /^Next: / })).toBeVisible();
  expect(await presentation.findSmallText()).toEqual([]);
  await expectAccessible(page);
  // Going back shows the last step again.
  await page.keyboard.press('PageUp');
  await expect(endScreen).toBeHidden();
  await presentation.advanceTo('ended');
  await expect(endScreen).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(endScreen).toBeHidden();
  await expect.poll(() => page.url()).toContain('#lesson/a-majority/');
  await expect(presentation.root).toBeVisible();
});
