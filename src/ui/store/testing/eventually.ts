import { vi } from 'vitest';

/** Retries an assertion on the real clock until it passes. With Vitest's interval of 50 ms, tests would mostly sleep. */
export const eventually = (assertion: () => unknown): Promise<unknown> =>
  vi.waitFor(assertion, { interval: 1, timeout: 60_000 });
