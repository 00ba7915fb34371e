import { NO_EVENT } from '../state/types.ts';
import type { CheckHooks } from './hooks.ts';

/**
 * Checks Figure 2's rule for lastApplied, which a server can break even if all servers apply the same entries. In a
 * report, `against` is the earlier event that the violation conflicts with, and `back` is lastApplied before the
 * rollback.
 */
export const applyOrder: CheckHooks = {
  snapshotChanged: ({ server, before, after, report }, { index, term }) => {
    const { lastApplied } = before.volatile;
    if (after.volatile.lastApplied >= lastApplied) return;
    report('applyOrder', { against: NO_EVENT, servers: [server], index, term, facts: { back: lastApplied } });
  },
  applied: ({ server, report }, { index, term }, expected) => {
    if (index === expected) return;
    report('applyOrder', { against: NO_EVENT, servers: [server], index, term, facts: { expected } });
  },
};
