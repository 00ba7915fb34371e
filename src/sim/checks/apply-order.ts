import { NO_EVENT } from '../state/types.ts';
import type { CheckDefinition } from './define.ts';

/** Figure 2's rule for lastApplied. A server can break it without applying an entry that differs from another server's. */
export const applyOrder: CheckDefinition<'applyOrder'> = {
  id: 'applyOrder',
  label: 'Apply order',
  section: '§5.3',
  statement: 'A running server applies entries in log order, without skipping any or moving lastApplied back.',
  headline: ({ index, facts }) =>
    facts['back'] === undefined ? `Entry ${index} applied out of order` : 'A state machine is rolled back',
  sentence: ({ servers, index, facts }) =>
    facts['back'] === undefined
      ? `S${servers[0]} applies entry ${index} before entry ${facts['expected']}.`
      : `S${servers[0]} had applied entries up to ${facts['back']} and goes back to entry ${index}.`,
  watch: {
    snapshotChanged: ({ server, before, after, report }, { index, term }) => {
      const { lastApplied } = before.volatile;
      if (after.volatile.lastApplied >= lastApplied) return;
      report('applyOrder', { against: NO_EVENT, servers: [server], index, term, facts: { back: lastApplied } });
    },
    applied: ({ server, report }, { index, term }, expected) => {
      if (index === expected) return;
      report('applyOrder', { against: NO_EVENT, servers: [server], index, term, facts: { expected } });
    },
  },
};
