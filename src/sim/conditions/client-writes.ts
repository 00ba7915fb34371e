import { defineCondition } from './define.ts';
import { SERVER } from './parts.ts';

export const clientWrites = defineCondition({
  id: 'clientWrites',
  params: [SERVER],
  words: {
    label: 'a client sends a write',
    sentence: ({ server }) => `a client sends a write${server === 0 ? '' : ` to S${server}`}`,
  },
  /** Holds for manual writes and for those from `writeRate`. `server` is the one that the client contacts first. */
  holds: (_, { id, operation }, { server }) =>
    operation?.invokedBy === id && operation.way === null && (server === 0 || operation.asked === server),
});
