import { defineCondition } from './define.ts';
import { isAt, leads, serverOrAny, SERVER } from './parts.ts';

export const leaderResigns = defineCondition({
  id: 'leaderResigns',
  params: [SERVER],
  words: {
    label: 'a leader steps down for want of answers',
    sentence: ({ server }) => `${serverOrAny(server, 'a leader')} steps down, because too few have answered`,
  },
  /** CQ-1: whoever steps down for a newer term enters that. */
  holds: (_, event, { server }) => {
    const { timer, before, after } = event;
    return timer === 'election' && isAt(event, server) && leads(before) && !leads(after);
  },
});
