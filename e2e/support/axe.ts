import { readFileSync } from 'node:fs';
import type axe from 'axe-core';
import { expect, type Page } from 'playwright/test';

const AXE_SOURCE = readFileSync(new URL('../../node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');

/** The axe rules that depend on the theme. The other rules need to run in only one theme. */
const COLOR_RULES = ['color-contrast', 'link-in-text-block'];

/** Runs axe on the current page in the light and dark themes, and expects no violations. */
export async function expectAccessible(page: Page): Promise<void> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(AXE_SOURCE);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    const findings = await page.evaluate(
      async (ruleIds) => {
        // Finish the transitions, so that axe doesn't measure a color halfway between the two themes.
        for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
        const windowWithAxe = window as unknown as { readonly axe: typeof axe };
        const { violations } = await windowWithAxe.axe.run({
          resultTypes: ['violations'],
          ...(ruleIds && { runOnly: ruleIds }),
        });
        return violations.flatMap(({ id, help, nodes }) =>
          nodes.map(({ target, failureSummary }) => `${id} (${help}) at ${target.join(' ')}: ${failureSummary}`),
        );
      },
      colorScheme === 'light' ? null : COLOR_RULES,
    );
    expect(findings, `axe, ${colorScheme} theme`).toEqual([]);
  }
  await page.emulateMedia({ colorScheme: null, reducedMotion: null });
}
