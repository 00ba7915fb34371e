import { Cluster } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

test('what can be done to a server stands beside it, and a partition is healed where it is seen', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  const acts = page.getByRole('toolbar', { name: 'S3' });

  await test.step('Tab leads from a server to its buttons, Escape back', async () => {
    await cluster.server(3).click();
    await expect(acts).toBeVisible();
    await page.keyboard.press('Tab');
    await expect(acts.getByRole('button', { name: 'Crash, S3' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(cluster.server(3)).toHaveAccessibleName(/down/);
    await expect(acts.getByRole('button', { name: 'Restart, S3' })).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(cluster.server(3)).toBeFocused();
    await expect(acts).toBeVisible();
  });

  await test.step('Heal goes with the barrier that it takes away', async () => {
    for (const key of ['l', '1', '2', 'Enter']) await page.keyboard.press(key);
    const heal = cluster.button('Heal the partition');
    await expect(page.getByText('Minority side: 2 of 5').first()).toBeVisible();
    await heal.click();
    await expect(heal).toBeHidden();
    await expect(page.getByText('Minority side: 2 of 5')).toHaveCount(0);
  });
});

test('Space and arrows mean the run after a click, and the control after Tab', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();

  await test.step('whoever has started a scenario goes on with Space', async () => {
    await cluster.button('Scenarios').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start paused' }).click();
    await expect(cluster.button('Play')).toBeFocused();
    await page.keyboard.press('Space');
    await expect(cluster.button('Pause')).toBeVisible();
    await page.keyboard.press('Space');
    await expect(cluster.button('Play')).toBeVisible();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  });

  await test.step('a server or a tab that was clicked leaves them to the page', async () => {
    for (const clicked of [cluster.server(2), cluster.tab('Rules')]) {
      await clicked.click();
      const before = await cluster.events();
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => cluster.events()).toBeGreaterThan(before);
      await expect(clicked).toBeFocused();
    }
    await page.keyboard.press('Space');
    await expect(cluster.button('Pause')).toBeVisible();
    await page.keyboard.press('Space');
  });

  await test.step('what Tab has led to is pressed by Space', async () => {
    await cluster.button('Scenarios').click();
    await page.keyboard.press('Escape');
    await expect(cluster.button('Scenarios')).toBeFocused();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Space');
    await expect(page.getByRole('dialog', { name: /Scenarios/ })).toBeVisible();
  });
});

test('a question of one’s own is written where the run stands, asked in class, and sent without its answer', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const cluster = new Cluster(page);
  await cluster.open();
  await cluster.tab('Teach').click();
  const notes = page.getByRole('tabpanel', { name: 'Teach' });

  await test.step('what is missing is said until it can be asked', async () => {
    await notes.getByRole('button', { name: 'Question here' }).click();
    await expect(notes.getByLabel('Your question')).toBeFocused();
    await expect(notes.getByText('Write the question.')).toBeVisible();
    await page.keyboard.type('Who <b>leads</b>?');
    await notes.getByLabel('Answer 1', { exact: true }).fill('S1');
    await notes.getByLabel('Answer 2', { exact: true }).fill('Nobody');
    await expect(notes.getByText('Mark the right answer.')).toBeVisible();
    await expect(notes.getByRole('button', { name: 'Copy link' })).toHaveCount(0);
    await notes.getByRole('checkbox', { name: 'Right: answer 2' }).check();
    await notes.getByLabel('Because').fill('No timer has run out.');
  });

  await test.step('students get the question and no verdict, and the run is theirs', async () => {
    await notes.getByRole('button', { name: 'Copy link' }).click();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const student = await context.newPage();
    await student.goto(link);
    const panel = student.getByRole('complementary', { name: 'Lesson' });
    await expect(panel.getByRole('heading', { name: 'Who <b>leads</b>?' })).toBeVisible();
    await student.keyboard.press('1');
    await student.keyboard.press('Enter');
    await expect(panel.getByText('You said: S1')).toBeVisible();
    await expect(panel.getByText('No timer has run out.')).toHaveCount(0);
    await panel.getByRole('button', { name: 'Play on from here' }).click();
    await expect(new Cluster(student).headline).toHaveText(/S\d leads term 1/);
    await student.close();
  });

  await test.step('the presentation asks it, and knows the answer', async () => {
    await notes.getByRole('button', { name: 'Present' }).click();
    await expect(page.getByRole('heading', { name: 'Who <b>leads</b>?' })).toBeVisible();
    await page.getByRole('complementary').getByRole('button', { name: 'Reveal' }).click();
    await expect(page.getByText('No timer has run out.').first()).toBeVisible();
  });
});

test('who wants many writes is led to the dial, and gives it up with a click beside it', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  await page.keyboard.press('w');
  await page
    .getByRole('dialog', { name: 'Client write' })
    .getByRole('button', { name: /^Many writes/ })
    .click();
  const dial = page.getByRole('textbox', { name: 'Client writes, figure' });
  await expect(dial).toBeInViewport({ ratio: 1 });
  await expect(dial).toBeFocused();
  await page.keyboard.type('10');
  await page.keyboard.press('Enter');
  // This field stays in sight whatever is selected.
  await cluster.openPanel('Network');
  const latency = page.getByRole('textbox', { name: 'Latency, figure', exact: true });
  await latency.fill('6');
  await page.keyboard.press('Enter');
  await cluster.server(1).click();
  await page.keyboard.press('Escape');
  // The next dialog gives the focus to the page, not to the field: keys mean the run.
  await page.getByRole('region', { name: 'Cluster' }).click({ position: { x: 6, y: 200 } });
  await page.keyboard.press('g');
  await expect(page.getByRole('dialog', { name: 'Go to time' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(latency).not.toBeFocused();
  await page.keyboard.press('Shift+W');
  await expect(dial).toHaveValue('10');
});
