import { isVoteRejection } from '../../raft/elections/voter.ts';
import { defineCondition } from './define.ts';
import { isAt, serverOrAny, SERVER } from './parts.ts';

export const voteRefused = defineCondition({
  id: 'voteRefused',
  params: [SERVER],
  words: {
    label: 'a vote is refused',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} refuses its vote`,
  },
  /** For an older term (RV-1), another candidate (RV-2) or a log that ends too early (RV-3). */
  holds: (_, event, { server }) => isAt(event, server) && event.fired.some(isVoteRejection),
});
