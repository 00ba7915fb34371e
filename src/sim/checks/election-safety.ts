import { termGhost } from '../state/ghost.ts';
import type { CheckHooks } from './hooks.ts';

/**
 * Checks Election Safety over the whole run: two leaders of one term violate it even if they lead at different times.
 */
export const electionSafety: CheckHooks = {
  elected: ({ ghost, server, after, report }) => {
    const term = after.persistent.currentTerm;
    // The ghost state records the leaders of every term, each with the event that elected it.
    const firstLeader = termGhost(ghost, term)?.leaders[0];
    if (firstLeader === undefined || firstLeader.server === server) return;
    report('electionSafety', {
      // The earlier event that this one conflicts with.
      against: firstLeader.electedBy,
      servers: [firstLeader.server, server],
      index: 0,
      term,
      facts: {},
    });
  },
};
