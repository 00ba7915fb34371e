import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright/test';
import { storyElement } from '#figures/output/embedded-story.ts';
import type { SimulationCall } from '#workers/simulation/protocol.ts';
import { createSimulationService } from '#workers/simulation/service.ts';
import { ClusterPage } from '../../support/cluster.ts';
import { expectAccessible } from '../../support/axe.ts';
import { expect, test } from '../../support/test.ts';

/** Except on a phone, the name continues with the scenario's goal. A lesson can have the same title. */
const scenarioLink = (page: Page, title: string) =>
  page.getByRole('link', { name: new RegExp(`^${title}($| (?!Lesson|Review))`) });

const scenario = (page: Page) => page.getByRole('region', { name: 'Scenario', exact: true });

const showAnswerButton = (page: Page) => scenario(page).getByRole('button', { name: 'Show answer' });

const stepCounter = (page: Page) => scenario(page).getByText(/^Step \d+ of \d+$/);

/** Advances the scenario by one step. Returns false at the end. */
async function nextStep(page: Page): Promise<boolean> {
  const [current = 0, total] = (await stepCounter(page).innerText()).match(/\d+/g)!.map(Number);
  if (current === total) return false;
  await scenario(page).getByRole('button', { name: 'Next step' }).click();
  await expect(stepCounter(page)).toHaveText(`Step ${current + 1} of ${total}`);
  return true;
}

test('by mouse: finishing a scenario marks it as done, and a variant from another topic opens', async ({ page }) => {
  const cluster = new ClusterPage(page);
  const panel = scenario(page);
  await test.step('Teach has the scenario’s notes, and opens it in the reader', async () => {
    await page.goto('./#teach/elections');
    await cluster.button(/^A normal election Scenario/).click();
    await expect(page.getByRole('region', { name: 'Instructor notes' })).toContainText('Common misconception');
    await expectAccessible(page);
    await cluster.button('Open from the start').click();
    await expect(page).toHaveURL(/#normal-election$/);
    await cluster.button('Try it yourself').click();
    await expect(stepCounter(page)).toHaveText(/^Step 1 of/);
  });

  await test.step('each question can show its answer', async () => {
    const correctMark = panel.getByRole('img', { name: 'Correct', exact: true });
    let questions = 0;
    do {
      if (await showAnswerButton(page).isHidden()) continue;
      await expect(correctMark).toHaveCount(0);
      await showAnswerButton(page).click();
      await expect(correctMark).toHaveCount(1);
      if (questions++ === 0) await expectAccessible(page);
      await page.keyboard.press('Escape');
      await expect(correctMark).toHaveCount(0);
    } while (await nextStep(page));
    expect(questions).toBeGreaterThan(0);
    const [, total] = (await stepCounter(page).innerText()).split(' of ');
    await panel.getByRole('button', { name: 'Previous step' }).click();
    await expect(stepCounter(page)).toHaveText(`Step ${Number(total) - 1} of ${total}`);
  });

  await test.step('reaching the end marks the scenario as done', async () => {
    const checkMark = scenarioLink(page, 'A normal election').getByRole('img', { name: 'Done' });
    await page.keyboard.press('End');
    await cluster.goToPage('Learn');
    await expect(checkMark).toBeVisible();
    await page.getByRole('link', { name: /^Leader election/ }).click();
    await page.reload();
    await cluster.button('1 scenario for A normal election').click();
    await expect(checkMark).toBeVisible();
  });

  await test.step('choose a topic, unfold a lesson’s scenarios, and start one', async () => {
    await page.getByRole('navigation', { name: 'Topics' }).getByRole('link', { name: 'Log replication' }).click();
    await cluster.button('1 scenario for Fast log backtracking').click();
    await scenarioLink(page, 'Figure 7 with fast log backtracking').click();
    await expect(page.getByRole('banner')).toContainText('Figure 7 with fast log backtracking');
    await expect(page.getByRole('group', { name: 'Picture', exact: true })).toContainText('S7');
  });
});

test('a file chosen in Saved scenarios opens in the text editor, and "New scenario" can be undone', async ({
  page,
}) => {
  const cluster = new ClusterPage(page);
  await page.goto('./#saved-scenarios');
  const chooser = page.waitForEvent('filechooser');
  await cluster.button('Open a file').click();
  const text = '{ "raftarium": 1, "title": "Brought", "steps": [] }';
  await (await chooser).setFiles({ name: 'brought.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  const editor = page.getByRole('textbox', { name: 'Steps as text' });
  await expect(editor).toHaveText(text);
  await page.goBack();
  await cluster.button('New scenario').click();
  await expect(editor).toContainText('title: My story');
  await cluster.button('Undo new cluster').click();
  await expect(editor).toHaveText(text);

  await test.step('an exported figure opens its story in the Playground', async () => {
    await page.goto('./#saved-scenarios');
    const figureChooser = page.waitForEvent('filechooser');
    await cluster.button('Open a file').click();
    const story = storyElement('{ "raftarium": 1, "title": "A & B", "steps": [{ "note": "A note" }] }');
    const buffer = Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg">${story}</svg>`);
    await (await figureChooser).setFiles({ name: 'figure.svg', mimeType: 'image/svg+xml', buffer });
    await expect(cluster.headline).toHaveText('A & B');
  });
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

test('a saved scenario can be renamed, edited as text and deleted', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const nameField = page.getByRole('textbox', { name: 'Name' });
  async function openSaveDialog(): Promise<void> {
    await button('Open, save or download the text').click();
    await page.getByRole('menuitem', { name: 'Save on this device…' }).click();
  }
  async function choose(action: string, name: string): Promise<void> {
    await button(`More actions for ${name}`).press('Enter');
    await page.getByRole('menuitem', { name: action }).press('Enter');
  }
  await page.goto('./#scenario-editor');
  await openSaveDialog();
  await button('Save').click();
  await expect(page.getByText('Saved as “My story”')).toBeVisible();
  await expectAccessible(page);
  await page.goto('./#saved-scenarios');

  await choose('Rename…', 'My story');
  await expect(nameField).toBeFocused();
  await nameField.fill(' ');
  await nameField.press('Enter');
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('name');
  await nameField.fill('Week 1');
  await nameField.press('Enter');
  await choose('Edit as text', 'Week 1');
  await openSaveDialog();
  await expect(nameField).toHaveValue('Week 1');
  await page.goto('./#saved-scenarios');

  await choose('Delete…', 'Week 1');
  await button('Delete').click();
  await expect(page.getByText('You have no saved scenarios yet.')).toBeVisible();
});
