import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

export const startsElection = defineCondition({
  id: 'startsElection',
  params: [SERVER],
  words: {
    label: 'a server starts an election',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} starts an election`,
  },
  /** EL-1: it begins a term and votes for itself, whether a timer, others (PV-4) or its leader (LT-3) made it do so. */
  holds: (_, event, { server }) => {
    const { before, after } = event;
    if (before === null || after === null || before.persistent === after.persistent || !isAt(event, server))
      return false;
    const { currentTerm, votedFor } = after.persistent;
    return currentTerm > before.persistent.currentTerm && votedFor === after.id;
  },
});
