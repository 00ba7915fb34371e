/** A slow device is never idle while a run plays, so the wait has a limit. */
const MAX_WAIT_MS = 500;

/** Resolves when the main thread has nothing else to do. Safari can't tell, so there it waits for the limit. */
export function whenIdle(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof requestIdleCallback === 'undefined') setTimeout(resolve, MAX_WAIT_MS);
    else requestIdleCallback(() => resolve(), { timeout: MAX_WAIT_MS });
  });
}
