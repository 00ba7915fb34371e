import { ClusterPage } from '../support/cluster.ts';
import { Keyboard } from '../support/keyboard.ts';
import { expectAccessible } from '../support/axe.ts';
import { speedUpClock } from '../support/fast-clock.ts';
import { Lesson } from '../support/lesson.ts';
import { expect, test } from '../support/test.ts';
import { expectStep } from '../support/viewer.ts';

test.beforeEach(({ page }) => speedUpClock(page));

test('by mouse: a wrong prediction leads to an explanation with an optional replay; each phase is accessible', async ({
  page,
}) => {
  const lesson = new Lesson(page);
  // Teach looks for the package's download in this file, which the journeys' build lacks.
  await page.route('**/cli.json', (route) => route.fulfill({ json: {} }));
  // Only a teacher can poll the class.
  await page.goto('./#teach');
  await expect(page.getByRole('heading', { level: 1, name: 'Teach' })).toBeVisible();
  await lesson.open('logs');
  await expect(page.getByRole('banner')).toContainText(/^Core course, lesson 3 of \d+ The replicated log/);
  await expectStep(page, 1);
  await lesson.expectPhase('reading');
  await expectAccessible(page);
  await lesson.button('Next').click();

  await lesson.expectPhase('asking');
  await expect(lesson.submit).toHaveAttribute('aria-disabled', 'true');
  await lesson.button('Hint').click();
  await expect(lesson.text).toContainText('S1 appends each write to the end of its log when the write arrives.');
  await lesson.option(/^x=1 first on every server/).check({ force: true });
  await expect(lesson.text.getByRole('button', { name: 'Poll the class' })).toBeVisible();
  await expectAccessible(page);
  await lesson.submit.click();
  await lesson.expectPhase('playingOutcome');
  await lesson.expectPhase('explaining');
  await expect(lesson.text).toContainText('Your answer: x=1 first on every server');
  await expect(lesson.text).toContainText('Correct answer: x=2 first on every server');
  await expect(lesson.text).toContainText('Why your answer is wrong: x=2 arrived first');
  await expect(lesson.text).not.toContainText('Writes are ordered by the time they were sent.');
  await lesson.button('Replay').click();
  await lesson.button('Try it yourself').click();
  // This lesson's run has a manual clock.
  await expect(page.getByRole('radio', { name: 'Step by step' })).toBeChecked();
  await new ClusterPage(page).server(2).click();
  await page.getByRole('menuitem', { name: 'Crash' }).click();
  await expect(new ClusterPage(page).server(2)).toHaveAccessibleName(/down/);
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await lesson.expectPhase('explaining');
  await expectAccessible(page);
  await lesson.button('Next').click();

  // This question is answered by clicking a log entry in the picture.
  await lesson.expectPhase('asking');
  await lesson.picture.getByRole('button', { name: /^S3, entry 2/i }).click();
  await expect(lesson.text.getByRole('button', { name: /^Entry 2 on S3/ })).toHaveAttribute('aria-pressed', 'true');
  await lesson.submit.click();
  await lesson.expectPhase('explaining');
  await expectStep(page, 3);
});

test('by keyboard only: the lesson from its first step to its last', async ({ page }) => {
  const keyboard = new Keyboard(page);
  const lesson = new Lesson(page);
  await lesson.open('logs');
  await lesson.expectPhase('reading');
  await keyboard.press('Enter');
  await lesson.expectPhase('asking');
  await keyboard.press('b');
  await expect(lesson.option(/^x=2 first/)).toBeChecked();
  await keyboard.press('Enter');
  await lesson.expectPhase('explaining');
  await expect(lesson.headline).toBeFocused();
  await keyboard.moveFocusTo(lesson.button('Next'));
  await keyboard.press('Enter');

  await lesson.expectPhase('asking');
  const entry = lesson.text.getByRole('button', { name: /^Entry 1 on S1/ });
  await keyboard.moveFocusTo(entry);
  await keyboard.press('Enter');
  await keyboard.moveFocusTo(lesson.submit);
  await keyboard.press('Enter');
  await lesson.expectPhase('explaining');
  await keyboard.press('Enter');

  await lesson.expectPhase('asking');
  await keyboard.moveFocusTo(lesson.text.getByRole('textbox', { name: 'Your answer' }));
  await page.keyboard.type('2');
  await keyboard.moveFocusTo(lesson.submit);
  await keyboard.press('Enter');
  await lesson.expectPhase('explaining');
  await expect(lesson.text).toContainText(/^Correct\..*Your answer: 2/);
  await keyboard.press('Enter');
  await lesson.expectPhase('reading');
  await keyboard.press('Enter');
  await lesson.expectPhase('board');
  await expect(lesson.headline).toBeFocused();
  await keyboard.moveFocusTo(lesson.button('Skip'));
  await keyboard.press('Enter');
  await lesson.expectPhase('ended');
  await expect(lesson.text).toContainText('Still to try: Get a write applied');
  await keyboard.press('Backspace');
  await expect(page.getByRole('group', { name: 'Task' })).toBeVisible();
});

test('a student causes a stale read, and replays the same moves with follower reads', async ({ page }) => {
  await page.goto('./#lesson/stale-read/your-turn');
  for (const [server, action] of [
    ['S1', /^Write/],
    ['S1', /All$/],
    ['S2', /^Read/],
  ] as const) {
    await page
      .getByRole('button', { name: new RegExp(`^${server},`) })
      .first()
      .click();
    await page.getByRole('menuitem', { name: action }).click();
  }
  await expect(page.getByRole('heading', { name: 'Goal reached: you broke linearizability' })).toBeVisible();
  await new Lesson(page).button('Next').click();
  await expect(page.getByRole('region', { name: /^The same moves/ })).toContainText('C1 reads x=2 from S2.', {
    timeout: 20_000,
  });
});
