import { expect, type Locator } from 'playwright/test';

/** Waits until the element has gone through 30 frames without a change or a running animation. */
export async function expectStill(locator: Locator): Promise<void> {
  const isStill = (): Promise<boolean> =>
    locator.evaluate(async (element) => {
      const markup = element.outerHTML;
      for (let i = 0; i < 30; i++) {
        await new Promise(requestAnimationFrame);
        // An animation that follows the scroll position always counts as running.
        const isAnimated = element
          .getAnimations({ subtree: true })
          .some(({ playState, timeline }) => playState === 'running' && timeline === document.timeline);
        if (isAnimated || element.outerHTML !== markup) return false;
      }
      return true;
    });
  await expect.poll(isStill).toBe(true);
}
