import { defineCondition } from './define.ts';
import { SERVER } from './parts.ts';

export const clientReads = defineCondition({
  id: 'clientReads',
  params: [SERVER],
  words: {
    label: 'a client sends a read',
    sentence: ({ server }) => `a client sends a read${server === 0 ? '' : ` to S${server}`}`,
  },
  /** By hand or at its rate; to the server that it asks first. */
  holds: (_, { id, operation }, { server }) =>
    operation?.invokedBy === id && operation.way !== null && (server === 0 || operation.asked === server),
});
