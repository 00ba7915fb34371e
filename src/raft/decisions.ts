/**
 * What the members decide, asked without a server: how far copies commit, and how votes end. Servers count in the same way,
 * with the rules that are in force for them.
 */
import { allVotersIn } from './core/configuration.ts';
import { configurationFromSpec, type ConfigurationSpec } from './server-spec.ts';
import { agreedIndexOfAllGroups, countQuorum, hasQuorum, type ServerSlots } from './core/quorum.ts';
import { rules } from './core/rules.ts';
import { type Index, NOBODY, type ServerId } from './core/types.ts';

/** CM-1, JC-1: how far the entries of a leader's term are committed. Who is not in `matchIndex` holds nothing. */
export const committedIndex = (members: ConfigurationSpec, matchIndex: Readonly<Record<ServerId, Index>>): Index =>
  agreedIndexOfAllGroups(matchIndex, rules.groups(configurationFromSpec(members)), 0, NOBODY, rules);

/** `pending`: those who have not answered may still make it a victory. A candidate waits for its timer even when it has lost. */
export type VoteResult = 'won' | 'lost' | 'pending';

/** EL-3, JC-1: how an election stands. Who is not in `votes` has not answered. */
export function voteResult(members: ConfigurationSpec, votes: Readonly<Record<ServerId, boolean>>): VoteResult {
  const configuration = configurationFromSpec(members);
  const [no, open, yes] = [0, 1, 2];
  const slots: ServerSlots = Object.fromEntries(
    allVotersIn(configuration).map((server) => [server, votes[server] === undefined ? open : votes[server] ? yes : no]),
  );
  const wins = (least: number) => hasQuorum(countQuorum(slots, least, rules.groups(configuration), NOBODY, rules));
  return wins(yes) ? 'won' : wins(open) ? 'pending' : 'lost';
}
