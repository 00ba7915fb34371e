import { eventsFrom } from '../../../history/index.ts';
import { isLogMismatch } from '../../../raft/replication/follower.ts';
import { integerSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, checkEachServer } from './helpers.ts';

const MAX_COUNT = 1_000_000;

export const mismatches = defineExpectation({
  id: 'mismatches',
  schema: perServerSchema(
    'mismatches',
    'How often each server has refused entries that its log did not fit.',
    integerSchema('A number', 0, MAX_COUNT),
  ),
  check(history, wanted) {
    const refusals = new Map<number, number>();
    for (const { server, fired, id } of eventsFrom(history, 0)) {
      if (id >= history.world.events) break;
      if (!fired.some(isLogMismatch)) continue;
      refusals.set(server, (refusals.get(server) ?? 0) + 1);
    }
    return checkEachServer(history, wanted, ({ id }, expected, name) =>
      describeMismatch(`Entries that ${name} refused`, expected, refusals.get(id) ?? 0),
    );
  },
});
