import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';

/**
 * A fast `expect(actual).toEqual(expected)` for hot loops. `expect` is slow, so it is called only to report a
 * difference.
 */
export function expectEqual(actual: unknown, expected: unknown): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected);
}
