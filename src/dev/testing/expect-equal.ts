import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';

/** `toEqual` for a check after every event. A call of `expect` takes longer than an event, so it only reports a difference. */
export function expectEqual(actual: unknown, expected: unknown): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected);
}
