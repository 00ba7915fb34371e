/** "Can these logs come about?", from servers that have just been installed. */
import { ELECTIONS_ONLY } from '../bounds.ts';
import { runFrom } from '../problems.ts';
import type { ModelCheckBounds, ModelCheckProblem } from '../types.ts';
import { countDistinctEntries, planLogs, type PlannedLog } from './plan.ts';

/** Each entry takes a write. One more term lets a leader spread what the last one left. */
export function boundsForLogs(logs: readonly PlannedLog[]): ModelCheckBounds {
  return {
    ...ELECTIONS_ONLY,
    term: Math.max(0, ...logs.flat()) + 1,
    writes: countDistinctEntries(logs),
    crashes: Infinity,
  };
}

export function problemForLogs(logs: readonly PlannedLog[]): ModelCheckProblem {
  const bounds = boundsForLogs(logs);
  // With one entry a message more logs can come about, by longer runs.
  const batches = planLogs(logs, bounds.term, false) === null ? { maxEntries: 1 } : {};
  return { run: runFrom({ servers: logs.length, ...batches }), query: { kind: 'logs', logs }, bounds };
}
