import { readFile } from 'node:fs/promises';
import { ClusterPage } from '../../support/cluster.ts';
import { showExports } from '../../support/share.ts';
import { expect, test } from '../../support/test.ts';

test('an exported SVG does not depend on installed fonts or on browser-only features', async ({ page, context }) => {
  const cluster = new ClusterPage(page);
  await cluster.open();
  await cluster.skipUntilHeadline(/^S\d is the leader of term 1/);
  await page.keyboard.press('s');
  await showExports(page);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('dialog').getByRole('button', { name: 'SVG', exact: true }).click(),
  ]);
  const svg = await readFile(await download.path(), 'utf8');
  expect(svg).not.toMatch(/ (class|style|vector-effect|paint-order|pathLength)="/);

  const viewer = await context.newPage();
  await viewer.setContent(svg);
  const texts = await viewer.locator('text').evaluateAll(async (elements) => {
    await document.fonts.ready;
    return (elements as SVGTextElement[]).map((text) => {
      const expectedWidth = Number(text.getAttribute('textLength'));
      text.removeAttribute('textLength');
      return { text: text.textContent, expectedWidth, actualWidth: text.getComputedTextLength() };
    });
  });
  expect(texts.length).toBeGreaterThan(30);
  expect(texts.filter(({ expectedWidth, actualWidth }) => Math.abs(expectedWidth - actualWidth) > 1)).toEqual([]);
  for (const part of ['cluster', 'timeline', 'logs']) await expect(viewer.locator(`#${part}`)).toBeVisible();
});
