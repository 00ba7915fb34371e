/** Whether the servers can come to hold given logs. */
import { NO_GHOST } from '../engine/commit-ghost.ts';
import type { ModelCluster, ModelStep } from '../engine/types.ts';
import { type Log, termAt } from '../../raft/index.ts';
import { pluralize } from '../../sim/util/english.ts';
import type { World } from '../../sim/index.ts';
import { countDistinctEntries, type PlannedLog } from '../log-planner/plan.ts';
import type { ModelCheckBounds } from '../types.ts';
import { type SearchTarget, UnsupportedQueryError } from '../search-target.ts';

export function logsTarget(
  { nodes, options, guaranteesVoid }: World,
  logs: readonly PlannedLog[],
  { snapshots, writes, changes }: ModelCheckBounds,
): SearchTarget {
  if (logs.length !== nodes.length) {
    throw new UnsupportedQueryError(
      `The question has ${pluralize(logs.length, 'log', 'logs')}, but the cluster has ${pluralize(nodes.length, 'server', 'servers')}.`,
    );
  }
  if (snapshots > 0 || nodes.some(({ durable }) => durable.log.base.index > 0)) {
    throw new UnsupportedQueryError(
      'A snapshot does not record the terms of the entries that it replaces. To ask about complete logs, use a run without snapshots.',
    );
  }
  const matchesState = ({ servers }: ModelCluster) =>
    logs.every(
      (terms, i) => servers[i]!.persistent.log.length === terms.length && begins(servers[i]!.persistent.log, terms),
    );
  const target = { observer: NO_GHOST, named: nodes.map(({ id }) => id), goal: { matchesState } };

  // Where each entry takes a write and none is to spare, a run that writes any other entry cannot get there.
  const isByWrites =
    !options.noop && !guaranteesVoid && changes === 0 && nodes.every(({ durable }) => durable.log.length === 0);
  const wastes = ({ choice, after }: ModelStep) =>
    choice.do === 'write' && !logs.some((terms) => begins(after.servers[choice.server - 1]!.persistent.log, terms));
  return isByWrites && writes <= countDistinctEntries(logs) ? { ...target, avoids: wastes } : target;
}

/** Whether `terms` begin with the whole log. */
function begins(log: Log, terms: PlannedLog): boolean {
  for (let index = 1; index <= log.length; index++) if (termAt(log, index) !== terms[index - 1]) return false;
  return true;
}
