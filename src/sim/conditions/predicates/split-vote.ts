/** Detects a split vote (§5.2). */
import { configurationOf, isMajority } from '../../../raft/core/configuration.ts';
import { NOBODY, type Server, type ServerId, type Term } from '../../../raft/index.ts';
import { isCut, type World } from '../../state/world.ts';
import { isLeader } from './event-tests.ts';

/**
 * Two or more candidates can reach a majority, but no server can get a majority of the votes in this term. As in the
 * dissertation (§9.2), only available servers cast the remaining votes.
 */
export function isSplitVote(world: World, servers: readonly Server[], term: Term): boolean {
  const isUp = (id: ServerId): boolean => world.nodes[id - 1]?.status === 'up';
  const connected = (a: ServerId, b: ServerId): boolean =>
    isUp(a) && isUp(b) && !isCut(world, a, b) && !isCut(world, b, a);
  const hasMajority = (server: Server, counts: (candidate: ServerId, voter: ServerId) => boolean): boolean =>
    isMajority(configurationOf(server, world.options), (voter) => counts(server.id, voter));

  function mayVoteFor(candidate: ServerId, voter: ServerId): boolean {
    const state = servers[voter - 1]?.persistent;
    if (state === undefined) return false;
    // A server in a later term no longer records its vote in this one, so it may have voted for any candidate.
    if (state.currentTerm > term) return true;
    const vote = state.currentTerm === term ? state.votedFor : NOBODY;
    return vote === NOBODY ? connected(candidate, voter) : vote === candidate;
  }

  const inTerm = servers.filter(({ persistent }) => persistent.currentTerm === term);
  const candidates = inTerm.filter(
    (server) => server.volatile.role.name === 'candidate' && hasMajority(server, connected),
  );
  return candidates.length >= 2 && !inTerm.some(isLeader) && !servers.some((server) => hasMajority(server, mayVoteFor));
}
