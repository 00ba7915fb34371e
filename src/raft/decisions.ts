/**
 * Standalone functions that compute the commit index and the result of an election from a configuration. They count in
 * the same way as a server does, but always use the correct rules.
 */
import { allVotersIn } from './core/configuration.ts';
import { configurationFromSpec, type ConfigurationSpec } from './server-spec.ts';
import { majorityIndexOfAllGroups, countQuorum, hasQuorum, type ValuesByServer } from './core/quorum.ts';
import { rules } from './core/rules.ts';
import { type Index, NOBODY, type ServerId } from './core/types.ts';

/**
 * CM-1, JC-1: returns the highest index that a majority stores. An entry at that index is committed if it is from the
 * leader's term. A server that is missing from `matchIndex` counts as having no entries.
 */
export const committedIndex = (members: ConfigurationSpec, matchIndex: Readonly<Record<ServerId, Index>>): Index =>
  // The 0 is the lower bound of the result, and NOBODY means that no particular server is counting.
  majorityIndexOfAllGroups(matchIndex, rules.groups(configurationFromSpec(members)), 0, NOBODY, rules);

/**
 * `pending` means that the missing votes can still decide the election. A real candidate waits for its timer even after
 * it has lost.
 */
export type VoteResult = 'won' | 'lost' | 'pending';

/** EL-3, JC-1: returns the result of an election so far. A server that is missing from `votes` has not replied. */
export function voteResult(members: ConfigurationSpec, votes: Readonly<Record<ServerId, boolean>>): VoteResult {
  const configuration = configurationFromSpec(members);
  const [deniedVote, missingVote, grantedVote] = [0, 1, 2];
  const voteByServer: ValuesByServer = Object.fromEntries(
    allVotersIn(configuration).map((server) => [
      server,
      votes[server] === undefined ? missingVote : votes[server] ? grantedVote : deniedVote,
    ]),
  );
  const hasQuorumAt = (threshold: number) =>
    hasQuorum(countQuorum(voteByServer, threshold, rules.groups(configuration), NOBODY, rules));
  return hasQuorumAt(grantedVote) ? 'won' : hasQuorumAt(missingVote) ? 'pending' : 'lost';
}
