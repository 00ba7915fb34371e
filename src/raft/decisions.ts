/**
 * Standalone functions that compute the commit index and the result of an election from a configuration. They count in
 * the same way as a server does, but always use the correct rules.
 */
import { configurationFromSpec, type ConfigurationSpec } from './server-spec.ts';
import { countQuorum, hasQuorum, highestIndexOnQuorum, quorumIn } from './core/quorum.ts';
import { type Index, NOBODY, type ServerId, NO_INDEX } from './core/types.ts';

/**
 * Returns the highest index that a majority stores (rule CM-1), or that both majorities of a joint configuration store
 * (rule JC-1). An entry at that index is committed if it is from the leader's term. A server that is missing from
 * `matchIndex` counts as having no entries.
 */
export const committedIndex = (members: ConfigurationSpec, matchIndex: Readonly<Record<ServerId, Index>>): Index =>
  highestIndexOnQuorum(quorumIn(configurationFromSpec(members), NOBODY), matchIndex, NO_INDEX);

/**
 * `pending` means that the missing votes can still decide the election. A real candidate waits for its timer even after
 * it has lost.
 */
export type VoteResult = 'won' | 'lost' | 'pending';

/**
 * Returns the result of an election so far. A win takes a majority (rule EL-3), or both majorities of a joint
 * configuration (rule JC-1). A server that is missing from `votes` has not replied.
 */
export function voteResult(members: ConfigurationSpec, votes: Readonly<Record<ServerId, boolean>>): VoteResult {
  const quorum = quorumIn(configurationFromSpec(members), NOBODY);
  const isGranted = (server: ServerId): boolean => Boolean(votes[server]);
  if (hasQuorum(countQuorum(quorum, isGranted))) return 'won';
  const mayBeGranted = (server: ServerId): boolean => isGranted(server) || votes[server] === undefined;
  return hasQuorum(countQuorum(quorum, mayBeGranted)) ? 'pending' : 'lost';
}
