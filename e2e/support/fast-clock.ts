import type { Page } from 'playwright/test';

/**
 * The clock of the pages that are opened from now on runs so many times as fast as the presentation's. They show the same, in
 * the same order, and a test that watches a run need not wait for a reader's pace.
 */
export async function speedUpClock(page: Page, times = 4): Promise<void> {
  await page.addInitScript((times) => {
    const { requestAnimationFrame } = window;
    const now = performance.now.bind(performance);
    performance.now = () => times * now();
    window.requestAnimationFrame = (callback) => requestAnimationFrame.call(window, (at) => callback(times * at));
    for (const name of ['setTimeout', 'setInterval'] as const) {
      const start = window[name];
      const sooner = (callback: TimerHandler, after = 0, ...rest: unknown[]): unknown =>
        Reflect.apply(start, window, [callback, after / times, ...rest]);
      Object.assign(window, { [name]: sooner });
    }
  }, times);
}
