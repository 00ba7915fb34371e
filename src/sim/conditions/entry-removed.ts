import { EventMark } from '../state/types.ts';
import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

export const entryRemoved = defineCondition({
  id: 'entryRemoved',
  params: [SERVER],
  words: {
    label: 'an entry is removed from a log',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} removes an entry from its log`,
  },
  /** AE-3: it conflicts with the leader's, so it was not committed. */
  holds: (_, event, { server }) => (event.marks & EventMark.truncate) !== 0 && isAt(event, server),
});
