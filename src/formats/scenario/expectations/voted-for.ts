import * as v from 'valibot';
import { serverSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, serverOrNobody, checkEachServer } from './helpers.ts';

export const votedFor = defineExpectation({
  id: 'votedFor',
  schema: perServerSchema(
    'votedFor',
    'Whom each server has voted for in its term; null for nobody.',
    v.nullable(serverSchema('votedFor')),
  ),
  check: (history, wanted) =>
    checkEachServer(history, wanted, (node, expected, name) =>
      describeMismatch(`votedFor of ${name}`, expected ?? 'nobody', serverOrNobody(node.server.persistent.votedFor)),
    ),
});
