/** A world as `reachability.ts` sees it: which servers run, which links are cut, and how many servers each one needs. */
import { configurationOf } from '../../raft/core/configuration.ts';
import { hasQuorum } from '../../raft/core/quorum.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { type QuorumStatus, quorumStatusOf } from './quorum-status.ts';
import type { SimNode } from '../state/node.ts';
import type { Connectivity } from './reachability.ts';
import { isCut, nodeOf, type World } from '../state/world.ts';

/** Whether these are enough to decide something, by the server's own configuration (MC-2) and the rules in force. */
export const quorumStatusAt = ({ options }: World, { server }: SimNode, agreed: readonly ServerId[]): QuorumStatus =>
  quorumStatusOf(options.rules, configurationOf(server, options), server.id, agreed);

export const connectivityOf = (world: World): Connectivity => ({
  servers: world.nodes.map(({ id, status, server }) => ({
    id,
    status,
    currentTerm: server.persistent.currentTerm,
  })),
  isCut: (from, to) => isCut(world, from, to),
  isEnough: (server, agreed) => hasQuorum(quorumStatusAt(world, nodeOf(world, server), agreed)),
});
