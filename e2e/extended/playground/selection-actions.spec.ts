import { ClusterPage } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

test('a selected server shows its actions, and a partition can be healed in the cluster view', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  const toolbar = page.getByRole('toolbar', { name: 'S3' });

  await test.step('Tab moves from a server to its buttons, and Escape moves back', async () => {
    await cluster.server(3).click();
    await expect(toolbar).toBeVisible();
    await page.keyboard.press('Tab');
    await expect(toolbar.getByRole('button', { name: 'Crash, S3' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(cluster.server(3)).toHaveAccessibleName(/down/);
    await expect(toolbar.getByRole('button', { name: 'Restart, S3' })).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(cluster.server(3)).toBeFocused();
    await expect(toolbar).toBeVisible();
  });

  await test.step('the Heal button disappears with the partition', async () => {
    for (const key of ['l', '1', '2', 'Enter']) await page.keyboard.press(key);
    const healButton = cluster.button('Heal the partition');
    await expect(page.getByText('Minority side: 2 of 5').first()).toBeVisible();
    await healButton.click();
    await expect(healButton).toBeHidden();
    await expect(page.getByText('Minority side: 2 of 5')).toHaveCount(0);
  });
});

test('Space and arrow keys control playback after a click, and the focused control after Tab', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();

  await test.step('Space plays a scenario that was started paused', async () => {
    await cluster.button('Scenarios').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start paused' }).click();
    await expect(cluster.button('Play')).toBeFocused();
    await page.keyboard.press('Space');
    await expect(cluster.button('Pause')).toBeVisible();
    await page.keyboard.press('Space');
    await expect(cluster.button('Play')).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  });

  await test.step('the keys still control playback after a click on a server or a tab', async () => {
    for (const clickTarget of [cluster.server(2), cluster.tab('Rules')]) {
      await clickTarget.click();
      const before = await cluster.eventCount();
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => cluster.eventCount()).toBeGreaterThan(before);
      await expect(clickTarget).toBeFocused();
    }
    await page.keyboard.press('Space');
    await expect(cluster.button('Pause')).toBeVisible();
    await page.keyboard.press('Space');
  });

  await test.step('Space presses a button that was focused with Tab', async () => {
    await cluster.button('Scenarios').click();
    await page.keyboard.press('Escape');
    await expect(cluster.button('Scenarios')).toBeFocused();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Space');
    await expect(page.getByRole('dialog', { name: /Scenarios/ })).toBeVisible();
  });
});

test('a teacher can write a question, share it without its answer, and present it in class', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.tab('Teach').click();
  const notes = page.getByRole('tabpanel', { name: 'Teach' });

  await test.step('the form reports what is missing until the question is complete', async () => {
    await notes.getByRole('button', { name: 'Add a question' }).click();
    await expect(notes.getByLabel('Your question')).toBeFocused();
    await expect(notes.getByText('Enter the text of the question.')).toBeVisible();
    await page.keyboard.type('Who <b>leads</b>?');
    await notes.getByLabel('Answer 1', { exact: true }).fill('S1');
    await notes.getByLabel('Answer 2', { exact: true }).fill('Nobody');
    await expect(notes.getByText('Mark one option as correct.')).toBeVisible();
    await expect(notes.getByRole('button', { name: 'Copy link' })).toHaveCount(0);
    await notes.getByRole('checkbox', { name: 'Correct: answer 2' }).check();
    await notes.getByLabel('Explanation').fill('No timer has run out.');
  });

  await test.step('students get the question without grading, and can continue the run', async () => {
    await notes.getByRole('button', { name: 'Copy link' }).click();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const student = await context.newPage();
    await student.goto(link);
    const panel = student.getByRole('complementary', { name: 'Lesson' });
    await expect(panel.getByRole('heading', { name: 'Who <b>leads</b>?' })).toBeVisible();
    await student.keyboard.press('1');
    await student.keyboard.press('Enter');
    await expect(panel.getByText('Your answer: S1')).toBeVisible();
    await expect(panel.getByText('No timer has run out.')).toHaveCount(0);
    await panel.getByRole('button', { name: 'Continue the simulation' }).click();
    await expect(new ClusterPage(student).headline).toHaveText(/S\d is the leader of term 1/);
    await student.close();
  });

  await test.step('the presentation asks the question and reveals the answer', async () => {
    await notes.getByRole('button', { name: 'Present' }).click();
    await expect(page.getByRole('heading', { name: 'Who <b>leads</b>?' })).toBeVisible();
    await page.getByRole('complementary').getByRole('button', { name: 'Reveal' }).click();
    await expect(page.getByText('No timer has run out.').first()).toBeVisible();
  });
});

test('the write dialog links to the write rate setting, and clicking elsewhere releases the focus', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await page.keyboard.press('w');
  await page
    .getByRole('dialog', { name: 'Client write' })
    .getByRole('button', { name: /^Send writes automatically/ })
    .click();
  const writeRate = page.getByRole('textbox', { name: 'Client write rate, exact value' });
  await expect(writeRate).toBeInViewport({ ratio: 1 });
  await expect(writeRate).toBeFocused();
  await page.keyboard.type('10');
  await page.keyboard.press('Enter');
  // This field stays visible regardless of the selection.
  await cluster.openPanel('Network');
  const latency = page.getByRole('textbox', { name: 'Latency, exact value', exact: true });
  await latency.fill('6');
  await page.keyboard.press('Enter');
  await cluster.server(1).click();
  await page.keyboard.press('Escape');
  // The next dialog returns the focus to the page, not to the field, so shortcuts keep working.
  await page.getByRole('region', { name: 'Cluster' }).click({ position: { x: 6, y: 200 } });
  await page.keyboard.press('g');
  await expect(page.getByRole('dialog', { name: 'Go to time' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(latency).not.toBeFocused();
  await page.keyboard.press('Shift+W');
  await expect(writeRate).toHaveValue('10');
});
