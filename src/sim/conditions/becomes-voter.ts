import type { Configuration, ServerId } from '../../raft/core/types.ts';
import { defineCondition } from './define.ts';
import { committedConfigurationChange, serverOrAny, SERVER } from './parts.ts';

export const becomesVoter = defineCondition({
  id: 'becomesVoter',
  params: [SERVER],
  words: {
    label: 'a server becomes a voter',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} becomes a voter`,
  },
  /** MC-3: the leader knows that the change is committed. */
  holds: (_, event, { server }) => {
    const decided = committedConfigurationChange(event);
    if (decided === null) return false;
    const before = settledVoters(decided.before);
    return settledVoters(decided.now).some((id) => !before.includes(id) && (server === 0 || server === id));
  },
});

/** JC-2: until old and new members have agreed, the old ones are the voters. */
const settledVoters = ({ voters, outgoing }: Configuration): readonly ServerId[] =>
  outgoing.length === 0 ? voters : outgoing;
