/** Checks a scenario file's expectation about each server's role. */
import { keywordSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, checkEachServer } from './helpers.ts';

const ROLES = ['follower', 'preCandidate', 'candidate', 'leader', 'down'] as const;

export const role = defineExpectation({
  id: 'role',
  schema: perServerSchema('role', 'The current role of each server.', keywordSchema('A role', ROLES)),
  check: (history, expectedByServer) =>
    checkEachServer(history, expectedByServer, ({ status, server }, expected, name) =>
      describeMismatch(`${name}’s role`, expected, status === 'down' ? 'down' : server.volatile.role.name),
    ),
});
