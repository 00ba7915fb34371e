import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright/test';
import type { SimulationCall } from '../../../src/workers/simulation/protocol.ts';
import { createSimulationService } from '../../../src/workers/simulation/service.ts';
import { ClusterPage } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

/** Drives the scenario library. */
class Library {
  readonly page: Page;
  readonly dialog: Locator;
  readonly details: Locator;

  constructor(page: Page) {
    this.page = page;
    this.dialog = page.getByRole('dialog', { name: 'Scenarios' });
    this.details = this.dialog.getByRole('complementary', { name: 'Scenario details' });
  }

  async open(): Promise<void> {
    await this.page.keyboard.press('Shift+S');
    await expect(this.cards.first()).toBeVisible();
  }

  get cards(): Locator {
    return this.dialog.getByRole('listitem').getByRole('button', { name: / minutes?$/ });
  }

  card(title: string): Locator {
    return this.cards.filter({ hasText: title });
  }

  topic(title: string): Locator {
    return this.dialog.getByRole('button', { name: new RegExp(`^${title}, \\d+ `) });
  }

  button(name: string): Locator {
    return this.dialog.getByRole('button', { name, exact: true });
  }
}

const scenario = (page: Page) => page.getByRole('region', { name: 'Scenario', exact: true });

const showAnswerButton = (page: Page) => scenario(page).getByRole('button', { name: 'Show answer' });

/** Advances the scenario by one step. Returns false at the end. */
async function nextStep(page: Page): Promise<boolean> {
  const count = scenario(page).getByText(/^\d+ of \d+$/);
  const [current, total] = (await count.innerText()).split(' of ');
  if (current === total) return false;
  await scenario(page).getByRole('button', { name: 'Next step' }).click();
  await expect(count).toHaveText(`${Number(current) + 1} of ${total}`);
  return true;
}

test('by mouse: finishing a scenario marks it as completed, and a scenario from another topic opens', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.button('Scenarios').click();
  const library = new Library(page);
  await expect(library.cards.first()).toBeVisible();
  await expectAccessible(page);
  await library.card('A normal election').click();
  await expectAccessible(page);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
  await library.button('Start paused').click();
  const panel = scenario(page);
  await test.step('each question can show its answer', async () => {
    await expect(panel).toContainText('A normal election');
    let questions = 0;
    do {
      if (await showAnswerButton(page).isHidden()) continue;
      await expect(panel.getByRole('list', { name: 'Options' })).toBeVisible();
      await expect(panel.getByRole('list', { name: 'Answers' })).toBeHidden();
      await showAnswerButton(page).click();
      await expect(panel.getByRole('img', { name: 'Correct', exact: true })).toHaveCount(1);
      if (questions++ === 0) await expectAccessible(page);
      await page.keyboard.press('Escape');
      await expect(panel.getByRole('list', { name: 'Answers' })).toBeHidden();
    } while (await nextStep(page));
    expect(questions).toBeGreaterThan(0);
    const [, total] = (await panel.getByText(/^\d+ of \d+$/).innerText()).split(' of ');
    await panel.getByRole('button', { name: 'Previous step' }).click();
    await expect(panel.getByText(`${Number(total) - 1} of ${total}`, { exact: true })).toBeVisible();
  });

  await test.step('reaching the end marks the scenario as completed', async () => {
    const checkmark = library.card('A normal election').getByRole('img', { name: 'completed' });
    await page.keyboard.press('End');
    await library.open();
    await expect(checkmark).toBeVisible();
    await page.reload();
    await expect(cluster.button('Play')).toBeVisible();
    await library.open();
    await expect(checkmark).toBeVisible();
  });

  await test.step('choose a topic and a card, read the details, and start', async () => {
    await library.topic('Log replication and repair').click();
    await expect(library.dialog.getByRole('heading', { name: 'Log replication and repair' })).toBeVisible();
    await library.card('Figure 7: log inconsistencies').click();
    await expect(library.details.getByRole('heading', { name: 'Figure 7: log inconsistencies' })).toBeVisible();
    await expect(library.details).toContainText('7 servers · 8 minutes · §5.3');
    await expect(library.details).toContainText('Common misconception');

    await library.button('Start paused').click();
    await expect(library.dialog).toBeHidden();
    await expect(scenario(page)).toContainText('Figure 7: log inconsistencies');
    await expect(scenario(page)).toContainText('Scenario 7 · 7 servers');
    await expect(cluster.clock).toHaveText('0.000 s');
    await expect(cluster.server(7)).toBeVisible();
  });
});

test('a file chosen in the library opens in the editor, and "New scenario" can be undone', async ({ page }) => {
  await new ClusterPage(page).open();
  const library = new Library(page);
  await library.open();
  const chooser = page.waitForEvent('filechooser');
  await library.button('Open a file').click();
  const text = '{ "raftarium": 1, "title": "Brought", "steps": [] }';
  await (await chooser).setFiles({ name: 'brought.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  const editor = page.getByRole('dialog', { name: 'Editor' });
  const jsonField = editor.getByRole('textbox', { name: 'Scenario JSON' });
  await expect(jsonField).toHaveValue(text);
  await page.keyboard.press('Escape');
  await expect(editor).toBeHidden();
  await library.open();
  await library.button('New scenario').click();
  await expect(jsonField).toHaveValue(/"My scenario"/);
  await editor.getByRole('button', { name: 'Restore the previous draft' }).click();
  await expect(jsonField).toHaveValue(text);
});

test('on a phone a scenario’s details fill the screen, are accessible, and do not scroll sideways', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const cluster = new ClusterPage(page);
  await cluster.open();
  const library = new Library(page);
  await library.open();
  await expect(library.details).toBeHidden();
  await expectAccessible(page);
  await library.cards.nth(1).click();
  await expect(library.details).toBeVisible();
  await expect(library.cards).toHaveCount(0);
  await library.dialog.getByRole('button', { name: /All scenarios/ }).click();
  await expect(library.cards.nth(1)).toBeFocused();

  await library.card('A normal election').click();
  await expect(library.button('Start paused')).toBeVisible();
  await expectAccessible(page);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
  await library.button('Start paused').click();
  await expect(scenario(page)).toBeVisible();
  while (await showAnswerButton(page).isHidden()) expect(await nextStep(page), 'there is a question').toBe(true);
  await showAnswerButton(page).click();
  await expectAccessible(page);
});

const folder = join(import.meta.dirname, '../../../src/content/scenarios');
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.json'))
  .map((name) => ({ name, text: readFileSync(join(folder, name), 'utf8') }));

/** Plays every scenario and then replays its recorded run. Returns the failures and the final state hash of each. */
async function playAll(request: SimulationCall) {
  const finalStates: { name: string; failures: unknown; digest: unknown }[] = [];
  for (const { name, text } of files) {
    const playReply = await request({ type: 'playScenario', text });
    if (!playReply.ok || 'problems' in playReply.value)
      throw new Error(`${name} failed to play: ${JSON.stringify(playReply)}`);
    const { run, end, failures } = playReply.value.result;
    await request({ type: 'openRun', run, at: end.now, events: end.events });
    const hashReply = await request({ type: 'getStateHash' });
    finalStates.push({ name, failures, digest: hashReply.value ?? hashReply.error });
  }
  return finalStates;
}

test('every scenario passes its expectations in the browser, and ends in the same state as in Node', async ({
  page,
}) => {
  // Open a paused run, because a playing one would compete with the scenarios for the CPU.
  await new ClusterPage(page).open();
  const worker = await page.evaluateHandle(() => {
    const resourceUrls = performance.getEntriesByType('resource').map(({ name }) => name);
    return new Worker(
      resourceUrls.find((name) => /\/entry-[^/]*\.js$/.test(name))!,
      { type: 'module' },
    );
  });
  const browserResults = await playAll((request) =>
    worker.evaluate(
      (worker, request) =>
        new Promise<never>((resolve) => {
          worker.addEventListener('message', ({ data }) => resolve(data.reply as never), { once: true });
          worker.postMessage({ id: 0, request });
        }),
      request as unknown,
    ),
  );
  const handle = createSimulationService(() => 0);
  const nodeResults = await playAll(handle);
  expect(nodeResults.flatMap(({ failures }) => failures)).toEqual([]);
  expect(new Set(nodeResults.map(({ digest }) => digest)).size).toBeGreaterThan(files.length / 2);
  expect(browserResults).toEqual(nodeResults);
});
