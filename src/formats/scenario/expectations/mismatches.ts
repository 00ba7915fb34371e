/**
 * The `mismatches` expectation: how many AppendEntries consistency checks have failed at each server. `check` returns
 * '' if the expectation holds, and otherwise a failure message.
 */
import { eventsFrom } from '../../../history/index.ts';
import { isLogMismatch } from '../../../raft/replication/reports.ts';
import { integerSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, checkEachServer } from './helpers.ts';

const MAX_COUNT = 1_000_000;

export const mismatches = defineExpectation({
  id: 'mismatches',
  schema: perServerSchema(
    'mismatches',
    'The number of AppendEntries requests that each server has rejected because the consistency check failed.',
    integerSchema('The number of mismatches', 0, MAX_COUNT),
  ),
  check(history, expectedByServer) {
    const rejections = new Map<number, number>();
    for (const { server, firedRules, id } of eventsFrom(history, 0)) {
      // Count only the events up to the history's current position.
      if (id >= history.world.events) break;
      if (!firedRules.some(isLogMismatch)) continue;
      rejections.set(server, (rejections.get(server) ?? 0) + 1);
    }
    return checkEachServer(history, expectedByServer, ({ id }, expected, name) =>
      describeMismatch(`Failed consistency checks at ${name}`, expected, rejections.get(id) ?? 0),
    );
  },
});
