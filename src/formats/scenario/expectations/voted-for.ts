/** Checks a scenario file's expectation about each server's vote. */
import * as v from 'valibot';
import { serverSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, serverNameOrNone, checkEachServer } from './helpers.ts';

export const votedFor = defineExpectation({
  id: 'votedFor',
  schema: perServerSchema(
    'votedFor',
    'The candidate that each server voted for in its current term, or null if it has not voted.',
    v.nullable(serverSchema('votedFor')),
  ),
  check: (history, expectedByServer) =>
    checkEachServer(history, expectedByServer, (node, expected, name) =>
      describeMismatch(`${name}’s votedFor`, expected ?? 'none', serverNameOrNone(node.server.persistent.votedFor)),
    ),
});
