/** "Can these logs come about?", from servers that have just been installed. */
import { ELECTIONS_ONLY } from '../bounds.ts';
import { runFrom } from '../starts.ts';
import type { Bounds, Inquiry } from '../types.ts';
import { entriesIn, planFor, type Terms } from './plan.ts';

/** Each entry takes a write. One more term lets a leader spread what the last one left. */
export function boundsForLogs(logs: readonly Terms[]): Bounds {
  return { ...ELECTIONS_ONLY, term: Math.max(0, ...logs.flat()) + 1, writes: entriesIn(logs), crashes: Infinity };
}

export function logsInquiry(logs: readonly Terms[]): Inquiry {
  const bounds = boundsForLogs(logs);
  // With one entry a message more logs can come about, by longer runs.
  const batches = planFor(logs, bounds.term, false) === null ? { maxEntries: 1 } : {};
  return { run: runFrom({ servers: logs.length, ...batches }), question: { kind: 'logs', logs }, bounds };
}
