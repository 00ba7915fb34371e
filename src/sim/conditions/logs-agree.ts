import { lastIndex, lastTerm } from '../../raft/core/log.ts';
import type { Server } from '../../raft/core/types.ts';
import { EventMark } from '../state/types.ts';
import { defineCondition } from './define.ts';

export const logsAgree = defineCondition({
  id: 'logsAgree',
  params: [],
  words: {
    label: 'all logs agree',
    sentence: () => 'all running servers have applied their whole logs, which end in the same entry',
  },
  holds: ({ nodes }, { marks }) =>
    (marks & EventMark.apply) !== 0 &&
    haveAppliedSameLog(nodes.filter(({ status }) => status === 'up').map(({ server }) => server)),
});

/** Compares only the last entries: by Log Matching (§5.3), all earlier entries are then equal too. */
export function haveAppliedSameLog(servers: readonly Server[]): boolean {
  const { log } = servers[0]!.persistent;
  const last = lastIndex(log);
  return servers.every(
    ({ persistent, volatile }) =>
      lastIndex(persistent.log) === last && lastTerm(persistent.log) === lastTerm(log) && volatile.lastApplied === last,
  );
}
