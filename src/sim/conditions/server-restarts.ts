import { defineCondition } from './define.ts';
import { executes, isAt, serverOrAny, SERVER } from './parts.ts';

export const serverRestarts = defineCondition({
  id: 'serverRestarts',
  params: [SERVER],
  words: {
    label: 'a server restarts',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} restarts`,
  },
  holds: (_, event, { server }) => executes(event, 'restart') && isAt(event, server),
});
