import { termGhost } from '../state/ghost.ts';
import type { CheckHooks } from './hooks.ts';

/**
 * Checks Election Safety over the whole run: two leaders of one term violate it even if they lead at different times.
 */
export const electionSafety: CheckHooks = {
  elected: ({ ghost, server, after, report }) => {
    const term = after.persistent.currentTerm;
    const firstLeader = termGhost(ghost, term)?.leaders[0];
    if (firstLeader === undefined || firstLeader.server === server) return;
    report('electionSafety', {
      against: firstLeader.electedBy,
      servers: [firstLeader.server, server],
      index: 0,
      term,
      facts: {},
    });
  },
};
