import { defineCondition } from './define.ts';
import { executes, isAt, serverOrAny, SERVER } from './parts.ts';

export const serverCrashes = defineCondition({
  id: 'serverCrashes',
  params: [SERVER],
  words: {
    label: 'a server crashes',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} crashes`,
  },
  holds: (_, event, { server }) => executes(event, 'crash') && isAt(event, server),
});
