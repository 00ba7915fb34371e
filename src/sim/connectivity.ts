/** A world as `reach.ts` sees it: which servers run, which links are cut, and how many servers each one needs. */
import { configurationOf } from '../raft/configuration.ts';
import { isEnough } from '../raft/quorum.ts';
import type { ServerId } from '../raft/types.ts';
import { type Agreement, agreementOf } from './agreeing.ts';
import type { Node } from './node.ts';
import type { Network } from './reach.ts';
import { linkOf, nodeOf, type World } from './world.ts';

/** Whether these are enough to decide something, by the server's own configuration (MC-2) and the rules in force. */
export const agreementAt = ({ options }: World, { server }: Node, agreed: readonly ServerId[]): Agreement =>
  agreementOf(options.rules, configurationOf(server, options), server.id, agreed);

export const networkOf = (world: World): Network => ({
  servers: world.nodes.map(({ id, status, server }) => ({
    id,
    status,
    currentTerm: server.persistent.currentTerm,
  })),
  isCut: (from, to) => world.cut[linkOf(world, from, to)] === 1,
  isEnough: (server, agreed) => isEnough(agreementAt(world, nodeOf(world, server), agreed)),
});
