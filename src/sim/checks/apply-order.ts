import { NO_EVENT } from '../state/types.ts';
import type { CheckHooks } from './hooks.ts';

/**
 * Checks that a server applies entries in index order, and that a snapshot never lowers its lastApplied (Figure 2). A
 * server can break this rule even if all servers apply the same entries.
 */
export const applyOrder: CheckHooks = {
  snapshotChanged: ({ server, before, after, report }, { index, term }) => {
    const { lastApplied } = before.volatile;
    if (after.volatile.lastApplied >= lastApplied) return;
    report('applyOrder', {
      conflictingEvent: NO_EVENT,
      servers: [server],
      index,
      term,
      facts: { lastAppliedBefore: lastApplied },
    });
  },
  /** `expected` is the index that the server should have applied next. */
  applied: ({ server, report }, { index, term }, expected) => {
    if (index === expected) return;
    report('applyOrder', { conflictingEvent: NO_EVENT, servers: [server], index, term, facts: { expected } });
  },
};
