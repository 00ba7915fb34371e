import type { Browser, Page } from 'playwright/test';
import { ClusterPage } from '../support/cluster.ts';
import { speedUpClock } from '../support/fast-clock.ts';
import { chooseOutput } from '../support/share.ts';
import { expect, test } from '../support/test.ts';

// Tests the URL in the address bar, and what the recipient of a link sees.

const notices = (page: Page) => page.getByRole('list', { name: 'Notifications' });

/** Returns the link and the state hash from the Share dialog. */
async function readShareDialog(page: Page): Promise<{ readonly link: string; readonly hash: string }> {
  await page.keyboard.press('s');
  const dialog = page.getByRole('dialog', { name: 'Share this run' });
  const field = dialog.getByRole('textbox', { name: 'Link', exact: true });
  await expect(field).toHaveValue(/#/);
  await dialog.getByRole('combobox', { name: 'Opens at' }).selectOption('moment');
  await expect(field).toHaveAttribute('aria-busy', 'false');
  const link = await field.inputValue();
  await chooseOutput(page, 'More');
  const hash = await dialog.getByText(/^State hash/).innerText();
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(dialog).toBeHidden();
  return { link, hash };
}

/** Leaves out each branch's end time, because a row shows the value from when the branch last changed. */
async function branchRows(cluster: ClusterPage): Promise<string[]> {
  await cluster.button('Branch 2 of 2').click();
  const rows = cluster.page.getByRole('dialog').getByRole('listitem');
  await expect(rows).toHaveCount(2);
  const texts = await rows.allInnerTexts();
  await cluster.page.keyboard.press('Escape');
  await expect(rows).toHaveCount(0);
  return texts.map((text) => text.replace(/ends at [\d.]+ s/, ''));
}

/** Returns the clock, headline, branch, URL and selection that the page shows. */
async function visibleState({ page, clock, headline }: ClusterPage): Promise<Record<string, unknown>> {
  return {
    clock: await clock.innerText(),
    headline: await headline.innerText(),
    branch: await page.getByRole('button', { name: /^Branch \d/ }).allInnerTexts(),
    address: new URL(page.url()).hash,
    selected: await page.locator('[aria-pressed=true], [aria-selected=true]').allInnerTexts(),
  };
}

async function openInNewContext(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  return context.newPage();
}

test('a link restores the state, time, branches and view in another browser', async ({ page, browser }) => {
  const cluster = new ClusterPage(page);
  await cluster.open({ seed: 3 });
  // Make the second RequestVote arrive first. The M key selects the next message, and N delivers it.
  await cluster.skipUntilHeadline(/starts an election$/);
  await page.keyboard.press('m');
  await page.keyboard.press('m');
  await page.keyboard.press('n');
  await cluster.skipUntilHeadline(/^S\d is the leader of term/);
  const leader = await cluster.leaderId();
  // Partition the leader and one follower from the rest (L key), and crash a server on the majority side (C key).
  const [follower, majorityServer] = [1, 2, 3, 4, 5].filter((id) => id !== leader) as [number, number];
  await page.keyboard.press('l');
  for (const id of [leader, follower]) await page.keyboard.press(String(id));
  await page.keyboard.press('Enter');
  await expect(cluster.button(/^Undo (“Cut|partition)/)).toBeVisible();
  await cluster.stepForward(3);
  await page.keyboard.press(String(majorityServer));
  await page.keyboard.press('c');
  await expect(cluster.server(majorityServer)).toHaveAccessibleName(/down/);
  await cluster.stepForward(2);
  // Create a second branch, in which the partition heals (H key) and no server crashes.
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowLeft');
  await expect(cluster.server(majorityServer)).toHaveAccessibleName(/follower/);
  await page.keyboard.press('h');
  await expect(cluster.button('Branch 2 of 2')).toBeVisible();
  await cluster.stepForward(2);
  await page.keyboard.press(String(leader));
  await page.keyboard.press('i');
  const { link, hash } = await readShareDialog(page);
  await expect.poll(() => page.url()).toBe(link);

  const recipientPage = await openInNewContext(browser);
  const recipient = new ClusterPage(recipientPage);
  await recipientPage.goto(link);
  await expect(recipientPage.getByRole('region', { name: 'Shared run' })).toContainText(
    /The sender .*partitioned .*, and then healed all links/,
  );
  expect(await recipient.serverStates()).toBe(await cluster.serverStates());
  expect(await recipient.eventCount()).toBe(await cluster.eventCount());
  await expect.poll(() => visibleState(recipient)).toEqual(await visibleState(cluster));
  expect(await branchRows(recipient)).toEqual(await branchRows(cluster));
  expect(await readShareDialog(recipientPage)).toEqual({ link, hash });
  await recipient.button('Replay').click();
  await expect(recipient.button('Pause')).toBeVisible();
  await expect(recipient.server(leader)).toHaveAccessibleName(/follower/);
  await recipientPage.context().close();
});

test('the URL is updated while the run is paused, and a reload restores the run', async ({ page }) => {
  const cluster = new ClusterPage(page);
  await cluster.open({ seed: 11 });
  await cluster.skipUntilHeadline(/^S\d is the leader of term 1/);
  await expect.poll(() => page.url()).toMatch(/#1/);
  await cluster.stepForward();
  const { link } = await readShareDialog(page);
  await expect.poll(() => page.url()).toBe(link);
  const [clock, states] = [await cluster.clock.innerText(), await cluster.serverStates()];
  await page.reload();
  await expect(cluster.clock).toHaveText(clock);
  expect(await cluster.serverStates()).toBe(states);
  await expect(cluster.button('Play')).toBeVisible();
});

test('a truncated link shows an error, can be copied, and falls back to the default run', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await speedUpClock(page);
  const cluster = new ClusterPage(page);
  await cluster.open({ seed: 4 });
  await cluster.skipUntilHeadline(/^S\d is the leader of term 1/);
  const { link } = await readShareDialog(page);
  const truncatedLink = link.slice(0, -9);
  // A broken link makes the page look for a new version in this file, which the journeys' build lacks.
  await page.route('**/sw.js', (route) => route.fulfill({ body: '' }));
  await page.goto('about:blank');
  await page.goto(truncatedLink);
  await expect(notices(page)).toContainText('The default run is shown instead.');
  await notices(page).getByRole('button', { name: 'Copy link' }).click();
  await expect(notices(page)).toContainText('Link copied.');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(truncatedLink);
  await expect(cluster.state).toHaveText(/is the leader of term 1/);
});
