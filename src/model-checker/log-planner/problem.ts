/**
 * Builds the model checker's query for whether a new cluster can end up with the given logs, each of which is a list of
 * its entries' terms. The bounds limit the search, for example to a highest term.
 */
import { ELECTIONS_ONLY } from '../bounds.ts';
import { buildRun } from '../problems.ts';
import type { ModelCheckBounds, ModelCheckProblem } from '../types.ts';
import { countDistinctEntries, planLogs, type PlannedLog } from './plan.ts';

/** Allows one write per entry, and one extra term in which a leader can replicate the previous leader's entries. */
export function boundsForLogs(logs: readonly PlannedLog[]): ModelCheckBounds {
  return {
    ...ELECTIONS_ONLY,
    term: Math.max(0, ...logs.flat()) + 1,
    writes: countDistinctEntries(logs),
    crashes: Infinity,
  };
}

export function searchProblemToReachLogs(logs: readonly PlannedLog[]): ModelCheckProblem {
  const bounds = boundsForLogs(logs);
  // With one entry per AppendEntries, more logs are reachable but runs are longer. So use that limit only if `planLogs`
  // finds no way to produce the logs without it.
  const batchOptions = planLogs(logs, bounds.term, { oneEntryPerRequest: false }) === null ? { maxEntries: 1 } : {};
  return { run: buildRun({ servers: logs.length, ...batchOptions }), query: { kind: 'logs', logs }, bounds };
}
