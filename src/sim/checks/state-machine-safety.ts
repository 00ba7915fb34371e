import { sameEntry } from '../../raft/core/log.ts';
import { restoreStateMachine } from '../state/state-machine.ts';
import { itemAt } from '../util/append-only-list.ts';
import type { CheckHooks } from './hooks.ts';

/** Checks State Machine Safety (§5.4.3). */
export const stateMachineSafety: CheckHooks = {
  /** The entries that a snapshot covers are gone, so the check compares the state that they produced (§7). */
  snapshotChanged: ({ ghost, server, report }, snapshot) => {
    const { index, term } = snapshot;
    // `ghost.applied` has the first entry applied at each index. `content` is the state machine's hash after it.
    const firstApplication = itemAt(ghost.applied, index - 1);
    if (firstApplication === undefined || firstApplication.content === restoreStateMachine(snapshot).content) return;
    const facts = { snapshot: 1 };
    report('stateMachineSafety', {
      // The earlier event that this one conflicts with.
      against: firstApplication.event,
      servers: [server, firstApplication.server],
      index,
      term,
      facts,
    });
  },
  applied: ({ ghost, server, report }, entry) => {
    const { index, term } = entry;
    const firstApplication = itemAt(ghost.applied, index - 1);
    if (firstApplication === undefined || sameEntry(firstApplication.entry, entry)) return;
    const facts = { otherTerm: firstApplication.entry.term };
    report('stateMachineSafety', {
      against: firstApplication.event,
      servers: [server, firstApplication.server],
      index,
      term,
      facts,
    });
  },
};
