/** Who leads, whom a server can talk to, and what a leader needs, in the true state of the world. */
import { decidersIn, receiversOf } from '../../raft/configuration.ts';
import { entryAt, lastIndex, termAt } from '../../raft/log.ts';
import { type Leader, NOBODY, type ServerId } from '../../raft/types.ts';
import { type Rules, rules as published } from '../../raft/rules.ts';
import { type Agreement, agreementOf } from '../agreeing.ts';
import { holdersOf } from '../commitment.ts';
import { configurationNow } from '../members.ts';
import { agreementAt, networkOf } from '../connectivity.ts';
import type { Node } from '../node.ts';
import { type Progress, progressOf } from '../progress.ts';
import { type Alone, whyAlone } from '../reach.ts';
import { linkOf, type World } from '../world.ts';

/** Whether these servers are enough for the cluster as a whole. By the published rules: what truly commits an entry. */
export const agreementNow = (world: World, agreed: readonly ServerId[], rules: Rules = published): Agreement =>
  agreementOf(rules, configurationNow(world), NOBODY, agreed);

/** Whose agreement matters to the cluster as a whole. */
export function decidersNow(world: World): readonly Node[] {
  const deciders = decidersIn(configurationNow(world));
  return world.nodes.filter(({ id }) => deciders.includes(id));
}

export const isCut = (world: World, from: ServerId, to: ServerId): boolean => world.cut[linkOf(world, from, to)] === 1;

/** All who lead: first whoever can commit, then the others that run, then those that are paused; newest terms first. */
export function leadersOf(world: World): readonly Node[] {
  const rank = (node: Node) => (node.status === 'paused' ? 2 : keptFrom(world, node) === '' ? 0 : 1);
  return world.nodes
    .filter((node) => node.status !== 'down' && roleOf(node) !== null)
    .sort((a, b) => rank(a) - rank(b) || b.server.persistent.currentTerm - a.server.persistent.currentTerm);
}

/** Who leads, if anybody does. */
export const leaderOf = (world: World): Node | null => leadersOf(world)[0] ?? null;

/** What keeps a leader from committing anything; '' when nothing does. */
export function keptFrom(world: World, { id, status, server }: Node): Alone | 'paused' {
  if (status === 'paused') return 'paused';
  return whyAlone(networkOf(world), { id, currentTerm: server.persistent.currentTerm });
}

export function roleOf({ server }: Node): Leader | null {
  const { role } = server.volatile;
  return role.name === 'leader' ? role : null;
}

/** MC-8: whoever is no member is sent nothing. */
export function speaksTo({ options }: World, leader: Node, server: ServerId): boolean {
  const role = roleOf(leader);
  return role !== null && receiversOf(leader.server, role, options).includes(server);
}

/** What a leader needs before it commits more. */
export function progressOfLeader(world: World, leader: Node): Progress {
  const { server } = leader;
  const { log, currentTerm } = server.persistent;
  return progressOf({
    currentTerm,
    commitIndex: server.volatile.commitIndex,
    lastIndex: lastIndex(log),
    termAt: (index) => termAt(log, index),
    copiesAt: (index) => agreementAt(world, leader, holdersOf(world, entryAt(log, index)!)),
    anyTerm: world.unsafe.includes('commitsByCount'),
  });
}
