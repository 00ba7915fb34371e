// Measures how soon Step by step starts to draw a new step when its list is long.
import { withBuilds } from '../harness/app-runner.mjs';
import { limitRow } from '../harness/limit-row.mjs';
import { median } from '../harness/median.mjs';
import { DESKTOP, throttleCpu } from './devices.mjs';

export const title = 'Step by step with 100 steps, from a click to the first changed picture, 1440x900';

const STEP_COUNT = 100;
const SPEEDS = [
  { name: 'normal speed', isThrottled: false, maxMs: 100 },
  { name: '4x CPU throttling', isThrottled: true, maxMs: 200 },
];

/** @typedef {import('playwright').Page} Page */

/** @param {Page} page */
const stageOf = (page) => page.getByRole('group', { name: 'Cluster and logs' });
/** @param {Page} page */
const rowsOf = (page) => page.locator('ol[aria-label=Steps] > li:not([data-start]) > button');
/** @param {Page} page @param {string} name */
const barButton = (page, name) => page.locator('#playback').getByRole('button', { name, exact: true });

/** @param {Page} page @param {number} server */
async function electButton(page, server) {
  await stageOf(page).locator(`[data-server="${server}"]`).click();
  return page.getByText(`Would win term`);
}

/** @type {readonly { name: string, afterRow: number, findButton: (page: Page) => Promise<import('playwright').Locator> }[]} */
const CASES = [
  { name: 'Write', afterRow: STEP_COUNT, findButton: async (page) => barButton(page, 'Write') },
  { name: 'Replicate', afterRow: STEP_COUNT, findButton: async (page) => barButton(page, 'Replicate') },
  { name: 'Elect', afterRow: STEP_COUNT, findButton: (page) => electButton(page, 2) },
  { name: 'Write, inserted as row 10', afterRow: 9, findButton: async (page) => barButton(page, 'Write') },
];

/** @param {import('../harness/options.mjs').BenchOptions} options */
export const measure = ({ rounds }) =>
  withBuilds(undefined, async (measureBuilds) => {
    const rows = [];
    for (const { name, isThrottled, maxMs } of SPEEDS) {
      const { own: medians } = await measureBuilds(name, DESKTOP, async (page, { url }) => {
        await buildList(page, url);
        if (isThrottled) await throttleCpu(page);
        return timeCases(page, rounds);
      });
      rows.push(...medians.map((ms, i) => limitRow(`${CASES[i]?.name}, ${name}`, ms, maxMs, ' ms')));
    }
    return rows;
  });

/**
 * Elects S1, and then writes and replicates in turn. The last step is a write, so Replicate has work to do.
 * @param {Page} page @param {string} url
 */
async function buildList(page, url) {
  await page.goto(`${url}#cluster?seed=1`);
  await page.getByRole('radio', { name: 'Step by step' }).click();
  await (await electButton(page, 1)).click();
  await waitForRows(page, 1);
  for (let row = 2; row <= STEP_COUNT; row++) await page.keyboard.press(row % 2 === 0 ? 'w' : 'r');
  await waitForRows(page, STEP_COUNT);
}

/**
 * Returns the median of each case. Undo restores the list after each click.
 * @param {Page} page @param {number} rounds
 */
async function timeCases(page, rounds) {
  const medians = [];
  for (const { afterRow, findButton } of CASES) {
    const times = [];
    for (let round = 0; round < rounds; round++) {
      await rowsOf(page)
        .nth(afterRow - 1)
        .click();
      await waitForRows(page, STEP_COUNT);
      times.push(await (await findButton(page)).evaluate(timeClick));
      await waitForRows(page, STEP_COUNT + 1);
      await page.keyboard.press('ControlOrMeta+Z');
      await waitForRows(page, STEP_COUNT);
    }
    medians.push(median(times));
  }
  return medians;
}

/**
 * Also waits for the animation to end.
 * @param {Page} page @param {number} count
 */
async function waitForRows(page, count) {
  await rowsOf(page)
    .nth(count - 1)
    .waitFor();
  await rowsOf(page).nth(count).waitFor({ state: 'detached' });
  await page.locator('[aria-label="Cluster and logs"][aria-busy=false]').waitFor();
}

/**
 * Runs in the page. Returns the milliseconds until the picture has changed and that frame is painted. Only its text and
 * its number of buttons count, because closing a card changes its styles before the step is drawn.
 * @param {HTMLElement} element
 */
async function timeClick(element) {
  const content = () =>
    Array.from(
      document.querySelectorAll('svg[data-picture]'),
      (picture) => `${picture.textContent} ${picture.querySelectorAll('[role=button]').length}`,
    ).join();
  const [before, start] = [content(), performance.now()];
  element.click();
  do await new Promise(requestAnimationFrame);
  while (content() === before);
  // This task is the first after the frame. A timer would also wait for the work that the page has deferred.
  await scheduler.postTask(() => {}, { priority: 'user-blocking' });
  return performance.now() - start;
}
