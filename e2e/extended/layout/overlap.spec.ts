import type { Page } from 'playwright/test';
import { Cluster } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

const sizes = [
  { width: 1280, height: 600 },
  { width: 1366, height: 657 },
  { width: 1536, height: 730 },
] as const;

/** What lies on each other on the stage: tokens, words of servers with their votes, of the client, messages, sides, the run. */
const overlaps = (page: Page) =>
  page.getByRole('region', { name: 'Cluster' }).evaluate(async (stage) => {
    // A window of another size is measured in one frame and laid out in the next.
    for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
    const boxes = [...stage.querySelectorAll('button, b, span, svg g[text-anchor], svg text[text-anchor]')].flatMap(
      (element) => {
        const name = element.getAttribute('aria-label') ?? element.textContent;
        const { left, right, top, bottom, width } = element.getBoundingClientRect();
        const isToken = /^S\d+, /.test(name);
        // Messages have buttons larger than their glyphs; numbers are part of a glyph.
        if (!element.checkVisibility({ visibilityProperty: true })) return [];
        if (width === 0 || !/[a-z]/.test(name) || (element.matches('[aria-pressed]') && !isToken)) return [];
        // The button of a server is a square about its ring; a line of text is higher than its letters.
        const rim = isToken ? width * 0.2 : 2;
        return [{ element, name, left: left + rim, right: right - rim, top: top + rim, bottom: bottom - rim }];
      },
    );
    const met = boxes.flatMap((one, i) =>
      boxes
        .slice(i + 1)
        .filter((other) => !one.element.contains(other.element))
        .filter(({ left, right }) => left < one.right && one.left < right)
        .filter(({ top, bottom }) => top < one.bottom && one.top < bottom)
        .map((other) => `${one.name} on ${other.name}`),
    );
    return { labels: boxes.filter(({ element }) => element.matches('g')).length, met };
  });

async function expectLegible(page: Page, labels: number, when: string): Promise<void> {
  for (const size of sizes) {
    await page.setViewportSize(size);
    expect(await overlaps(page), `${when}, ${size.width} x ${size.height}`).toEqual({ labels, met: [] });
  }
}

for (const servers of [3, 5, 9])
  test(`nothing overlaps text with ${servers} servers, in an election, a write and a partition`, async ({ page }) => {
    const cluster = new Cluster(page);
    await cluster.open({ servers });
    await cluster.goUntil(/^Election/);
    await cluster.step(2);
    await expectLegible(page, servers, 'election');
    await cluster.goUntil(/^S\d is the leader of term 1/);
    const leader = await cluster.leader();
    await page.keyboard.press('w');
    await page.getByRole('dialog', { name: 'Client write' }).getByRole('button', { name: 'Send', exact: true }).click();
    await expect(cluster.button(/^Client, sent x=1 to S\d/)).toBeVisible();
    await expectLegible(page, servers + 1, 'write');
    for (const key of ['l', String(leader), 'Enter']) await page.keyboard.press(key);
    await expect(cluster.button(/^Undo isolate S\d/)).toBeVisible();
    await expectLegible(page, servers + 1, 'partition');
  });

/** Messages under the buttons of the selection. */
const covered = (page: Page) =>
  page.getByRole('region', { name: 'Cluster' }).evaluate((stage) => {
    const boxes = (what: string) => [...stage.querySelectorAll(what)].map((element) => element.getBoundingClientRect());
    const buttons = boxes('[role=toolbar] button');
    const isCovered = (message: DOMRect) =>
      buttons.some(
        ({ left, right, top, bottom }) =>
          left < message.right && message.left < right && top < message.bottom && message.top < bottom,
      );
    return { buttons: buttons.length > 2, messages: boxes('[data-kind] [data-kind]').filter(isCovered).length };
  });

test('a server’s buttons cover no text or message, with or without a partition', async ({ page }) => {
  const cluster = new Cluster(page);
  await cluster.open();
  await cluster.goUntil(/^S1 is the leader of term 1/);
  for (const when of ['whole', 'cut']) {
    for (const id of [1, 2, 3, 4, 5]) {
      await cluster.server(id).click();
      await expect(page.getByRole('toolbar', { name: `S${id}` })).toBeVisible();
      await expectLegible(page, 5, `S${id}, ${when}`);
      expect(await covered(page), `S${id}, ${when}`).toEqual({ buttons: true, messages: 0 });
    }
    await page.keyboard.press('Escape');
    if (when === 'whole') for (const key of ['l', '1', '2', 'Enter']) await page.keyboard.press(key);
  }
});

/** Where most messages wait: when S1 has crashed, when it leads again, when S5 is back. */
const TELLING = [5, 11, 14];

test('nothing overlaps text in Figure 8', async ({ page }) => {
  await page.goto('./#figure-8');
  const next = page.getByRole('button', { name: 'Next step' });
  const steps = page.getByRole('group', { name: /^Step/ });
  for (let step = 1; step <= TELLING.at(-1)!; step++) {
    await next.click();
    await expect(steps).toHaveAccessibleName(new RegExp(`^Step ${step} `));
    if (TELLING.includes(step)) await expectLegible(page, 6, `step ${step}`);
  }
  // What no step will speak of lies in a pile until it is asked for.
  const pile = page.getByRole('button', { name: /^\d+ old messages between S1 and S5$/ });
  const messages = page.getByRole('group', { name: 'Servers and messages' }).getByRole('button');
  const before = await messages.count();
  const old = parseInt(await pile.innerText(), 10);
  await pile.click();
  await expect(pile).toHaveCount(0);
  await expect(messages).toHaveCount(before + old);
  await expect(page.locator(':focus')).toHaveAccessibleName(/S[15].*S[15]/);
});

/** Scenarios with what servers do beyond Figure 2, and how many of their steps lead to the moment that says most. */
const beyond = [
  { name: 'install-snapshot', steps: 6, shows: 'InstallSnapshot, chunk 1 of 4', labels: 5 },
  { name: 'back-with-prevote', steps: 4, shows: 'PreVote for term 2', labels: 6 },
  { name: 'deaf-leader-loyal-voters', steps: 4, shows: 'ignoring S1', labels: 5 },
  { name: 'leadership-transfer', steps: 3, shows: 'transferring to S2', labels: 6 },
  { name: 'other-members', steps: 2, shows: 'Cold: only 1 of 3', labels: 6 },
] as const;

for (const { name, steps, shows, labels } of beyond)
  test(`nothing overlaps text in ${name}`, async ({ page }) => {
    await page.goto(`./#${name}`);
    for (let step = 1; step <= steps; step++) {
      await page.getByRole('button', { name: 'Next step' }).click();
      await expect(page.getByRole('group', { name: /^Step/ })).toHaveAccessibleName(new RegExp(`^Step ${step} `));
    }
    await expect(page.getByText(shows).first()).toBeVisible();
    await expectLegible(page, labels, shows);
  });
