/**
 * The `store` expectation: the contents of each server's key-value store. `check` returns '' if the expectation holds,
 * and otherwise a failure message.
 */
import * as v from 'valibot';
import { recordSchema, textSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, checkEachServer } from './helpers.ts';

export const store = defineExpectation({
  id: 'store',
  schema: perServerSchema(
    'store',
    'The complete contents of each server’s key-value store.',
    recordSchema('A key-value store', v.string(), textSchema('A value')),
  ),
  check: (history, expectedByServer) =>
    checkEachServer(history, expectedByServer, ({ stateMachine: { keys, values } }, expected, name) => {
      const pairs = Object.entries(expected).sort(([a], [b]) => (a < b ? -1 : 1));
      return describeMismatch(
        `${name}’s key-value store`,
        formatPairs(pairs),
        formatPairs(keys.map((key, i) => [key, values[i]!])),
      );
    }),
});

const formatPairs = (pairs: readonly (readonly [string, string])[]): string =>
  pairs.length === 0 ? 'no keys' : pairs.map(([key, value]) => `${key}=${value}`).join(', ');
