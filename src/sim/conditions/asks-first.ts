import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

export const asksFirst = defineCondition({
  id: 'asksFirst',
  params: [SERVER],
  words: {
    label: 'a server asks before an election',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} asks who would vote for it`,
  },
  /** PV-1: for the first time or again. */
  holds: (_, event, { server }) => {
    const { timer, before, after } = event;
    return (
      timer === 'election' && isAt(event, server) && before !== after && after?.volatile.role.name === 'preCandidate'
    );
  },
});
