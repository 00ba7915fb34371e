import type { Page } from 'playwright/test';

/**
 * Makes the clock and timers run `times` times faster on pages that load after this call. The pages show the same
 * things in the same order, so a test that watches a run finishes sooner.
 */
export async function speedUpClock(page: Page, times = 4): Promise<void> {
  await page.addInitScript((times) => {
    const { requestAnimationFrame } = window;
    const now = performance.now.bind(performance);
    performance.now = () => times * now();
    window.requestAnimationFrame = (callback) =>
      requestAnimationFrame.call(window, (timestamp) => callback(times * timestamp));
    for (const name of ['setTimeout', 'setInterval'] as const) {
      const startTimer = window[name];
      const startScaledTimer = (callback: TimerHandler, delay = 0, ...rest: unknown[]): unknown =>
        Reflect.apply(startTimer, window, [callback, delay / times, ...rest]);
      Object.assign(window, { [name]: startScaledTimer });
    }
  }, times);
}
