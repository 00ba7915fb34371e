import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

export const successorStarts = defineCondition({
  id: 'successorStarts',
  params: [SERVER],
  words: {
    label: 'a successor starts its election',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} starts an election that its leader asked for`,
  },
  /** LT-3: the leader hands over to it. */
  holds: (_, event, { server }) => {
    const { envelope, before, after } = event;
    return envelope?.body.type === 'TimeoutNowRequest' && isAt(event, server) && before !== after;
  },
});
