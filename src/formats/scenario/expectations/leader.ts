/**
 * Checks a scenario file's expectation about which server is the leader now. `check` returns '' if the expectation
 * holds, and otherwise a failure message.
 */
import * as v from 'valibot';
import { serverSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { describeMismatch, serverNameOrNone } from './helpers.ts';
import { NOBODY } from '../../../raft/core/types.ts';

/** If several servers consider themselves leader, the one with the highest term counts. */
export const leader = defineExpectation({
  id: 'leader',
  schema: v.pipe(
    v.nullable(serverSchema('The leader')),
    v.description('The current leader, or null if there is none.'),
  ),
  check({ world }, expectedLeader) {
    const leaders = world.nodes.filter(({ status, server }) => {
      return status === 'up' && server.volatile.role.name === 'leader';
    });
    leaders.sort((a, b) => b.server.persistent.currentTerm - a.server.persistent.currentTerm);
    return describeMismatch('Leader', expectedLeader ?? 'none', serverNameOrNone(leaders[0]?.id ?? NOBODY));
  },
});
