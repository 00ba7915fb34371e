import { sameEntry } from '../../raft/core/log.ts';
import { restoreStateMachine } from '../state/state-machine.ts';
import { itemAt } from '../util/append-only-list.ts';
import type { CheckDefinition } from './define.ts';

export const stateMachineSafety: CheckDefinition<'stateMachineSafety'> = {
  id: 'stateMachineSafety',
  label: 'State machine safety',
  section: '§5.4.3',
  statement: 'If a server has applied an entry at an index, no server ever applies another entry there.',
  headline: ({ index, facts }) =>
    facts['snapshot'] === 1 ? `Two states after entry ${index}` : `Two commands at index ${index}`,
  sentence: ({ servers: [server, other], index, facts }) => {
    if (facts['snapshot'] === 1) return `S${server} and S${other} are in different states after entry ${index}.`;
    return `S${server} applies a different entry at index ${index} than ${other === server ? 'it did before' : `S${other} did`}.`;
  },
  watch: {
    /** The entries that a snapshot covers are gone, so the check compares the state that they produced (§7). */
    snapshotChanged: ({ ghost, server, report }, snapshot) => {
      const { index, term } = snapshot;
      const first = itemAt(ghost.applied, index - 1);
      if (first === undefined || first.content === restoreStateMachine(snapshot).content) return;
      const facts = { snapshot: 1 };
      report('stateMachineSafety', { against: first.event, servers: [server, first.server], index, term, facts });
    },
    applied: ({ ghost, server, report }, entry) => {
      const { index, term } = entry;
      const first = itemAt(ghost.applied, index - 1);
      if (first === undefined || sameEntry(first.entry, entry)) return;
      const facts = { otherTerm: first.entry.term };
      report('stateMachineSafety', { against: first.event, servers: [server, first.server], index, term, facts });
    },
  },
};
