import { Cluster } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

test('from a server to the run in which it wins, played as a branch and undone', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  await cluster.goUntil(/^S\d is the leader of term 1/);
  const follower = ((await cluster.leader()) % 5) + 1;
  await page.keyboard.press(String(follower));
  await cluster.button(`Can S${follower} win an election?`).click();
  const over = page.getByRole('dialog', { name: 'Model checker' });
  await expect(over.getByRole('heading', { level: 2 })).toHaveText('Yes. The shortest run takes 3 steps.');
  await expectAccessible(page);

  await test.step('an invalid bound is reported at its field, and two steps are too few', async () => {
    const steps = over.getByRole('textbox', { name: 'Steps' });
    await steps.fill('many');
    await over.getByRole('button', { name: 'Search again' }).click();
    await expect(steps).toBeFocused();
    await expect(steps).toHaveAccessibleDescription(/whole number from 1/);
    await steps.fill(' 2 ');
    await expect(over).toContainText('The form has changed since this search');
    await steps.press('Enter');
    await expect(over.getByRole('status')).toContainText([
      'No, not within these bounds. The model checker explored every run of up to 2 steps',
    ]);
    await expectAccessible(page);
  });

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await over.getByRole('list', { name: 'Previous searches' }).getByRole('button', { name: 'Show' }).click();
  await over.getByRole('button', { name: 'Play this run' }).click();
  await expect(over).toBeHidden();
  await page.keyboard.press('End');
  await expect(page.getByRole('banner')).toContainText(new RegExp(`S${follower}.* term 2`));
  await page.keyboard.press('Control+z');
  await expect(cluster.headline).toHaveText(/^S\d is the leader of term 1/);
});

test('a question about an entry follows the chosen term where the logs differ', async ({ page }) => {
  await page.goto('./#figure-8-with-rule');
  await expect(page.getByText('Figure 8 with the commit rule').first()).toBeVisible();
  await page.keyboard.press('End');
  await expect(page.getByText('16 of 16', { exact: true })).toBeVisible();
  await page.keyboard.press('Shift+Q');
  const answer = page.getByRole('region', { name: 'Result' });
  const term = page.getByRole('combobox', { name: 'Term of the entry' });
  const search = page.getByRole('form', { name: 'Question and bounds' }).getByRole('button', { name: /^Search/ });

  await page.getByRole('combobox', { name: 'What happens to the entry' }).selectOption('committed');
  await term.selectOption('the entry from term 3');
  await search.click();
  await expect(answer).toContainText('Can entry 2 of term 3 be committed?');
  await expect(answer).toContainText('Yes.');

  await page.getByRole('radio', { name: /without entry/ }).check();
  await term.selectOption('the entry from term 2');
  await search.click();
  await expect(answer).toContainText('without entry 2 of term 2?');
  await expectAccessible(page);
});

test('Escape stops a search, which can be continued, and then closes the page', async ({ page }) => {
  await new Cluster(page).open();
  await page.keyboard.press('Shift+Q');
  const over = page.getByRole('dialog', { name: 'Model checker' });
  const answer = over.getByRole('heading', { level: 2 });
  await over.getByRole('textbox', { name: 'Highest term' }).fill('9');
  await over.getByRole('textbox', { name: 'Steps' }).fill('');
  await page.keyboard.press('Enter');
  await expect(over).toContainText(/states in [\d.]+ s, [\d,]+ per second/);
  await page.keyboard.press('Escape');
  await expect(answer).toHaveText('Inconclusive.');
  await over.getByRole('button', { name: 'Continue' }).click();
  await expect(answer).toHaveText(/^Searching: step/);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(over).toBeHidden();
  await expect.poll(() => page.workers().length).toBe(1);
});

test('a level is solved by hand and with a hint, resists with all rules on, and its link shows the solution', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#break-it');
  const game = page.getByRole('dialog', { name: 'Break it' });
  const press = (name: string | RegExp) => game.getByRole('button', { name }).click();
  for (const [i, step] of [/^S1 times out/, /^S2 times out/, /^S3 votes for S1, so/].entries()) {
    await press(step);
    await expect(game).toContainText(`Choose step ${i + 2} of at most 6`);
  }
  await expectAccessible(page);
  await press(/^Hint$/);
  await press(/^Hint: /);
  await expect(game).toContainText('You broke Election Safety in 4 steps (on par, 1 hint).');
  await press('Copy link');
  await expect(game.getByRole('button', { name: 'Copied' })).toBeVisible();
  await press('Try with all rules on');
  await expect(game).toContainText('No, not within these bounds.');

  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(page.getByText('Break it: Election Safety violated in 4 steps').first()).toBeVisible();
  await page.keyboard.press('End');
  await expect(page.getByRole('banner')).toContainText('two leaders in term 1');
});
