// Time limits for the benchmarks' waits. Playwright has none for `evaluate`, input events and DevTools calls.

/** For a build or a whole measurement. The slowest one takes a few minutes on a small server. */
export const LONG_WAIT_MS = 600_000;
/** For anything that the page should do within seconds. */
export const SHORT_WAIT_MS = 60_000;

/**
 * Rejects if `promise` has not settled in time.
 * @template T
 * @param {number} milliseconds
 * @param {string} what continues "waiting for ..."
 * @param {Promise<T>} promise
 * @returns {Promise<T>}
 */
export function withTimeout(milliseconds, what, promise) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(timeoutError(milliseconds, what)), milliseconds);
    void promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** @param {number} milliseconds @param {string} what */
export const timeoutError = (milliseconds, what) =>
  new Error(`Timed out after ${milliseconds / 1000} s waiting for ${what}.`);
