import { ClusterPage } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

// Chromium tolerates these layout mistakes and WebKit does not, so the tests measure the causes.

test('an empty log cell’s outline lies inside its SVG element, and a lesson’s footer stays out of the padding', async ({
  page,
}) => {
  await new ClusterPage(page).open();
  const outline = page.locator('[data-state=missing] rect').first();
  const spaceBelow = await outline.evaluate((rect: SVGRectElement) => {
    const { y, height } = rect.getBBox();
    const stroke = Number.parseFloat(getComputedStyle(rect).strokeWidth);
    return rect.ownerSVGElement!.clientHeight - (y + height + stroke / 2);
  });
  expect(spaceBelow).toBeGreaterThanOrEqual(0);

  await test.step('the footer of a lesson', async () => {
    await page.goto('./#lesson/an-ordered-log');
    // `data-navigation-buttons` marks the footer, which holds the navigation buttons.
    const footer = page.getByRole('complementary', { name: 'Lesson' }).locator('[data-navigation-buttons]');
    // While the lesson loads, the footer may not be inside the scrolling element yet.
    await expect(async () => {
      const overlap = await footer.evaluate((element) => {
        let scroller = element;
        while (getComputedStyle(scroller).overflowY !== 'auto') scroller = scroller.parentElement!;
        const padding = Number.parseFloat(getComputedStyle(scroller).paddingRight);
        return element.getBoundingClientRect().right - (scroller.getBoundingClientRect().right - padding);
      });
      expect(overlap).toBeLessThanOrEqual(0);
    }).toPass({ timeout: 15_000 });
  });
});
