// Measures how soon Step by step shows a new step when its list is long.
import { withOpenPages } from '../harness/app-runner.mjs';
import { medianRow } from '../harness/median-row.mjs';
import { DESKTOP, throttleCpu } from './devices.mjs';

export const title = 'Step by step with 100 steps, from a click until the cluster, logs and list are painted, 1440x900';

const STEP_COUNT = 100;
const WRITE = /^(Client write|Write)$/;
const REPLICATE = /^Replicate/;
const SPEEDS = [
  { name: 'normal speed', isThrottled: false, maxMs: 150 },
  { name: '4x CPU throttling', isThrottled: true, maxMs: 300 },
];

/** @typedef {import('playwright').Page} Page */

/** @param {Page} page */
const pictureOf = (page) => page.getByRole('group', { name: 'Cluster and logs' });
/** @param {Page} page */
const rowsOf = (page) => page.locator('ol[aria-label=Steps] > li:not([data-start]) > button');
/** The build that is compared may have its tools in the bottom bar. @param {Page} page @param {RegExp} name */
const barButton = (page, name) => page.locator('#playback, [data-region=tools]').getByRole('button', { name });

/** @param {Page} page @param {number} server */
async function electButton(page, server) {
  await pictureOf(page).locator(`[data-server="${server}"]`).click();
  return page.getByText(`Would win term`);
}

/**
 * @typedef {object} StepCase
 * @property {string} name
 * @property {number} [afterRow] the last row by default
 * @property {boolean} [sendsMessages] whether the logs wait for an animation, which reduced motion then turns off
 * @property {(page: Page) => Promise<import('playwright').Locator>} findButton
 */

/** @type {readonly StepCase[]} */
const CASES = [
  { name: 'Write', findButton: async (page) => barButton(page, WRITE) },
  { name: 'Replicate', sendsMessages: true, findButton: async (page) => barButton(page, REPLICATE) },
  { name: 'Elect', sendsMessages: true, findButton: (page) => electButton(page, 2) },
  { name: 'Write, inserted as row 10', afterRow: 9, findButton: async (page) => barButton(page, WRITE) },
];

/** @param {import('../harness/options.mjs').BenchOptions} options */
export async function measure({ otherBuild, rounds }) {
  /** @type {import('../harness/row.d.ts').BenchRow[]} */
  const rows = [];
  // The app reads this preference only when it starts.
  for (const reducedMotion of /** @type {const} */ (['no-preference', 'reduce']))
    await withOpenPages(otherBuild, { ...DESKTOP, reducedMotion }, async (measurePages) => {
      const cases = CASES.filter(({ sendsMessages = false }) => sendsMessages === (reducedMotion === 'reduce'));
      await measurePages('Building the list', (page, { url }) => buildList(page, url));
      for (const { name, isThrottled, maxMs } of SPEEDS) {
        if (isThrottled) await measurePages(name, throttleCpu);
        for (const stepCase of cases) {
          const metric = `${stepCase.name}, ${name}`;
          const pairs = [];
          for (let round = 0; round < rounds; round++)
            pairs.push(await measurePages(metric, (page) => timeCase(page, stepCase)));
          rows.push(medianRow(metric, ' ms', pairs, Number, { max: maxMs }));
        }
      }
    });
  return rows;
}

/**
 * Elects S1, and then writes and replicates in turn. The last step is a write, so Replicate has work to do.
 * @param {Page} page @param {string} url
 */
async function buildList(page, url) {
  await page.goto(`${url}#cluster?seed=1`);
  await page.getByRole('radio', { name: 'Step by step' }).click();
  await (await electButton(page, 1)).click();
  await waitForRows(page, 1);
  for (let row = 2; row <= STEP_COUNT; row++)
    await barButton(page, row % 2 === 0 ? WRITE : REPLICATE).dispatchEvent('click');
  await waitForRows(page, STEP_COUNT);
}

/**
 * Undo restores the list after the click.
 * @param {Page} page @param {StepCase} stepCase
 */
async function timeCase(page, { afterRow = STEP_COUNT, findButton }) {
  await rowsOf(page)
    .nth(afterRow - 1)
    .click();
  await waitForRows(page, STEP_COUNT);
  const ms = await (await findButton(page)).evaluate(timeClick);
  await waitForRows(page, STEP_COUNT + 1);
  await page.keyboard.press('ControlOrMeta+Z');
  await waitForRows(page, STEP_COUNT);
  return ms;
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
 * Runs in the page. Returns the milliseconds until the cluster, the logs and the list have all changed, and that frame is
 * painted. Only a picture's text and its number of buttons count, because closing a card changes its styles earlier.
 * @param {HTMLElement} element
 */
async function timeClick(element) {
  const contents = () => [
    ...['cluster', 'logs'].map((view) => {
      const picture = document.querySelector(`[data-view=${view}] svg[data-picture]`);
      return `${picture?.textContent} ${picture?.querySelectorAll('[role=button]').length}`;
    }),
    document.querySelector('ol[aria-label=Steps]')?.childElementCount,
  ];
  const [before, start] = [contents(), performance.now()];
  element.click();
  do await new Promise(requestAnimationFrame);
  while (contents().some((content, i) => content === before[i]));
  // This task is the first after the frame.
  await scheduler.postTask(() => {}, { priority: 'user-blocking' });
  return performance.now() - start;
}
