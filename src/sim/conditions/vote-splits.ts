import { configurationOf, isMajority } from '../../raft/core/configuration.ts';
import { NOBODY, type Server, type ServerId, type Term } from '../../raft/index.ts';
import { isCut } from '../command-handlers/preconditions.ts';
import { EventMark } from '../state/types.ts';
import type { World } from '../state/world.ts';
import { defineCondition } from './define.ts';
import { leads } from './parts.ts';

export const voteSplits = defineCondition({
  id: 'voteSplits',
  params: [],
  words: {
    label: 'a split vote occurs',
    sentence: () => 'a split vote occurs',
  },
  /** True for the vote that leaves every candidate short of a majority (§5.2). */
  holds: (world, { marks, before, after }) => {
    if ((marks & EventMark.vote) === 0 || before === null || after === null) return false;
    const servers = world.nodes.map(({ status, server, durable }) =>
      status === 'down' ? { ...server, persistent: durable } : server,
    );
    const isSplitWith = (voter: Server): boolean =>
      isSplit(world, servers.with(voter.id - 1, voter), after.persistent.currentTerm);
    return isSplitWith(after) && !isSplitWith(before);
  },
});

/**
 * Two or more candidates can reach a majority, but no server can get a majority of the votes in this term. As in the
 * dissertation (§9.2), only available servers cast the remaining votes.
 */
function isSplit(world: World, servers: readonly Server[], term: Term): boolean {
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
  return candidates.length >= 2 && !inTerm.some(leads) && !servers.some((server) => hasMajority(server, mayVoteFor));
}
