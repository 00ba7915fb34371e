import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Locator, Page } from 'playwright/test';
import { SYLLABUS_TOPICS } from '#content/lessons/topics.ts';
import { PAGE_PATHS } from '#formats/link/page-paths.ts';
import { RULE_ID } from '#formats/prose.ts';
import { findUntranslatableText } from '#ui/testing/untranslatable-text.ts';
import { ClusterPage } from '../../support/cluster.ts';
import { importContent } from '../../support/content.ts';
import { StepsPage } from '../../support/steps.ts';
import { createTestWithSharedPage, expect, test } from '../../support/test.ts';
import { findTextProblems } from '../../support/text-layout.ts';
import { barButton, expectStep, passCover } from '../../support/viewer.ts';

const SIZES = [
  { width: 1366, height: 657 },
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
];

// Without motion, a view reaches its final layout in the frame after a resize.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Runs in the page. */
function findRuleIds(pattern: string): string[] {
  const labels = [...document.querySelectorAll('[title], [aria-label]')].map(
    (element) => `${element.getAttribute('title')} ${element.ariaLabel}`,
  );
  return [document.body.innerText, ...labels].join(' ').match(new RegExp(pattern, 'g')) ?? [];
}

/** Returns the text problems of the open page at every size, each labeled with the link and the size. */
async function problemsAtEverySize(
  page: Page,
  link: string,
  afterResize?: (page: Page) => Promise<void>,
): Promise<string[]> {
  const problems = (await page.evaluate(findUntranslatableText)).map((problem) => `${link}: ${problem}`);
  // Students see a rule's name. Only Search and the list of rules show its id.
  for (const id of await page.evaluate(findRuleIds, RULE_ID)) problems.push(`${link}: shows the rule id ${id}`);
  // Resizing is slow, so start with the current size if it is the last one.
  for (const size of page.viewportSize()!.width === SIZES.at(-1)!.width ? SIZES.toReversed() : SIZES) {
    await page.setViewportSize(size);
    await afterResize?.(page);
    for (const problem of await findTextProblems(page)) problems.push(`${link} at ${size.width} px: ${problem}`);
  }
  return problems;
}

test('no page has clipped, overlapping, covered or tiny text', async ({ page }) => {
  test.slow();
  const paths = [
    ...Object.values(PAGE_PATHS),
    ...SYLLABUS_TOPICS.map(({ id }) => `learn/${id}`),
    ...['glossary', 'shortcuts', 'command-line', 'about'].map((section) => `help/${section}`),
  ];
  await page.goto('./');
  await expect(page.getByRole('link', { name: /^Core course/ })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Logs' })).toBeVisible();
  const problems = await problemsAtEverySize(page, 'The first visit');
  for (const path of paths) {
    const previousTitle = await page.title();
    await page.goto(`./#${path}`);
    await expect(page).not.toHaveTitle(previousTitle);
    await expect(page.getByRole('heading', { level: 1 })).toBeAttached();
    await expect(page.getByText(/^Loading/)).toHaveCount(0);
    problems.push(...(await problemsAtEverySize(page, `#${path}`)));
  }
  expect(problems).toEqual([]);
});

const SERVER_IDS = [1, 2, 3, 4, 5];

async function expectInView(parts: readonly Locator[]): Promise<void> {
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
}

/** A picture has each server's name first in the ring, and last in the logs. */
async function hasLogsBelowCluster(picture: Locator): Promise<boolean> {
  const nameOf = (id: number): Locator => picture.getByText(`S${id}`, { exact: true });
  const [lowestServer, firstLog] = await Promise.all([nameOf(3).first().boundingBox(), nameOf(1).last().boundingBox()]);
  return firstLog!.y > lowestServer!.y;
}

// An upright tablet, half of a laptop's screen, and half of a monitor.
for (const viewport of [
  { width: 820, height: 1106 },
  { width: 720, height: 800 },
  { width: 960, height: 1000 },
])
  test.describe(`at ${viewport.width} x ${viewport.height}`, () => {
    test.use({ viewport, hasTouch: viewport.width === 820 });

    test('Live shows the cluster, Try next and the newest turning point, without text problems', async ({ page }) => {
      const cluster = new ClusterPage(page);
      await page.goto('./');
      await cluster.button('Crash the leader').click();
      const newestPoint = page.getByRole('list', { name: 'Turning points' }).getByRole('button').last();
      await expect(newestPoint).toHaveText(/S[1235] wins the election/);
      await page.mouse.move(0, 0);
      const suggestions = page.getByRole('group', { name: 'Try next' }).getByRole('listitem');
      await expectInView([
        ...SERVER_IDS.map((id) => cluster.server(id)),
        suggestions.first(),
        suggestions.last(),
        newestPoint,
      ]);
      expect((await page.getByRole('region', { name: 'Cluster' }).boundingBox())!.height).toBeGreaterThanOrEqual(350);
      expect(await findTextProblems(page)).toEqual([]);
    });

    test('Step by step and its shared link show the cluster above the logs, without text problems', async ({
      page,
    }) => {
      const steps = new StepsPage(page);
      await steps.open();
      await steps.act(1, 'Elect');
      for (const tool of ['Write', 'Replicate']) {
        await expect(steps.picture).toHaveAttribute('aria-busy', 'false');
        await steps.barButton(tool).click();
      }
      await expect(steps.headline).toHaveText('Entries 1 and 2 are committed');
      await expect(steps.picture).toHaveAttribute('aria-busy', 'false');
      await page.mouse.move(0, 0);
      await expectInView(SERVER_IDS.map((id) => steps.server(id)));
      expect(await hasLogsBelowCluster(steps.picture)).toBe(true);
      expect(await findTextProblems(page)).toEqual([]);

      await page.getByRole('button', { name: 'Share', exact: true }).click();
      const field = page.getByRole('textbox', { name: 'Link', exact: true });
      await expect(field).toHaveValue(/\?slide=1$/);
      const link = await field.inputValue();
      await page.goto('about:blank');
      await page.goto(link);
      await passCover(page);
      const picture = page.getByRole('group', { name: 'Picture', exact: true });
      for (const slide of [1, 2]) {
        if (slide > 1) await barButton(page, 'Next').click();
        await expectStep(page, slide);
        await expect(picture).toHaveAttribute('aria-busy', 'false');
        await expectInView(SERVER_IDS.map((id) => picture.getByText(`S${id}`, { exact: true }).first()));
        expect(await findTextProblems(page)).toEqual([]);
      }
      expect(await hasLogsBelowCluster(picture)).toBe(true);
    });
  });

const libraryFolder = join(import.meta.dirname, '../../../src/content/scenarios');
// Each scenario's transcript is named after its id, and its first line is its title.
const scenarios = readdirSync(libraryFolder, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.txt'))
  .map((path) => ({
    name: basename(path, '.txt'),
    folder: path.split(/[\\/]/)[0]!,
    title: readFileSync(join(libraryFolder, path), 'utf8').split(/\r?\n/)[0]!,
  }));

async function waitForPlayground(page: Page): Promise<void> {
  const restingPicture = new StepsPage(page).picture.and(page.locator('[aria-busy=false]'));
  await expect(page.getByRole('heading', { name: 'The story so far' }).or(restingPicture)).toBeAttached();
}

const testWithSharedPage = createTestWithSharedPage();

for (const folder of new Set(scenarios.map((scenario) => scenario.folder)))
  testWithSharedPage(
    `no scenario in ${folder} starts or ends with clipped, overlapping, covered or tiny text`,
    async ({ page }) => {
      test.slow();
      const sweptNames = (await importContent()).sweptScenarios().map(({ name }) => name);
      const swept = scenarios.filter((scenario) => scenario.folder === folder && sweptNames.includes(scenario.name));
      test.skip(swept.length === 0, 'The sample has no scenario in this folder.');
      const problems: string[] = [];
      for (const { name, title } of swept) {
        await page.goto(`./#${name}`);
        await expect(page.getByRole('heading', { level: 2, name: title.replaceAll('_', '') })).toBeAttached();
        await expect(page.getByRole('group', { name: 'Picture', exact: true })).toHaveAttribute('aria-busy', 'false');
        for (const problem of await findTextProblems(page)) problems.push(`#${name} in the reader: ${problem}`);
        await page.goto(`./#${name}?view=cluster`);
        // The heading draws C_old with a subscript instead of the underscore.
        await expect(
          page.getByRole('heading', { level: 1 }).filter({ hasText: title.replaceAll('_', '') }),
        ).toBeAttached();
        // End does nothing while the scenario is still opening.
        await expect(async () => {
          await page.keyboard.press('End');
          await expect(page.getByRole('button', { name: 'Next step', exact: true })).toBeDisabled({ timeout: 5000 });
        }).toPass();
        problems.push(...(await problemsAtEverySize(page, `#${name}`, waitForPlayground)));
      }
      expect(problems).toEqual([]);
    },
  );

test('the sweep finds clipped, overflowing, overlapping and tiny text, and accepts text that scrolls', async ({
  page,
}) => {
  await page.setContent(`
    <p style="width: 40px; overflow: hidden; white-space: nowrap">A clipped line</p>
    <p style="width: 40px; overflow: auto; white-space: nowrap">A line that scrolls</p>
    <button style="width: 40px; white-space: nowrap; font-size: 16px">A long label</button>
    <p style="margin: 0">Lower</p><p style="margin-top: -16px">Upper</p>
    <p style="font-size: 12px">Tiny</p>`);
  expect(await findTextProblems(page)).toEqual(
    expect.arrayContaining([
      '"A clipped line" is clipped',
      '"A long label" overflows its button',
      '"Lower" overlaps "Upper"',
      '"Tiny" is 12.0 px',
    ]),
  );
  expect((await findTextProblems(page)).join()).not.toContain('scrolls');
});

test('the sweep finds lines and shapes on text, and accepts a line behind a halo or a backing', async ({ page }) => {
  await page.setContent(`
    <svg width="300" height="200" font-size="16">
      <text y="20">Boxed</text><rect class="box" x="30" y="10" width="20" height="20" />
      <text y="60" paint-order="stroke" stroke="white">Struck</text><path class="over" d="M0,55H99" stroke="red" />
      <path class="under" d="M20,80V200" stroke="red" />
      <text y="100">Bare</text>
      <text y="140" paint-order="stroke" stroke="white" stroke-width="6">Halo</text>
      <rect y="160" width="99" height="30" fill="white" /><text y="180">Backed</text>
    </svg>`);
  expect(await findTextProblems(page)).toEqual([
    '<rect class="box"> covers "Boxed"',
    '<path class="over"> covers "Struck"',
    '<path class="under"> runs through "Bare"',
  ]);
});
