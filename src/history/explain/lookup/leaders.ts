/** Who leads, whom a server can talk to, and what a leader needs, in the true state of the world. */
import { allVotersIn, receiversOf } from '../../../raft/core/configuration.ts';
import { entryAt, lastIndex, termAt } from '../../../raft/core/log.ts';
import { type Leader, NOBODY, type ServerId } from '../../../raft/core/types.ts';
import { type Rules, rules as published } from '../../../raft/core/rules.ts';
import { type QuorumStatus, quorumStatusOf } from '../../../sim/analysis/quorum-status.ts';
import { holdersOf } from '../../../sim/analysis/commitment.ts';
import { currentConfiguration } from '../../../sim/analysis/configuration.ts';
import { quorumStatusAt, connectivityOf } from '../../../sim/analysis/connectivity.ts';
import type { SimNode } from '../../../sim/state/node.ts';
import { type CommitProgress, commitProgressOf } from '../../../sim/analysis/commit-progress.ts';
import { type IsolationReason, isolationReason } from '../../../sim/analysis/reachability.ts';
import type { World } from '../../../sim/state/world.ts';

/** Whether these servers are enough for the cluster as a whole. By the published rules: what truly commits an entry. */
export const clusterQuorumStatus = (
  world: World,
  agreed: readonly ServerId[],
  rules: Rules = published,
): QuorumStatus => quorumStatusOf(rules, currentConfiguration(world), NOBODY, agreed);

/** Whose agreement matters to the cluster as a whole. */
export function clusterVoters(world: World): readonly SimNode[] {
  const deciders = allVotersIn(currentConfiguration(world));
  return world.nodes.filter(({ id }) => deciders.includes(id));
}

/** All who lead: first whoever can commit, then the others that run, then those that are paused; newest terms first. */
export function leadersOf(world: World): readonly SimNode[] {
  const rank = (node: SimNode) => (node.status === 'paused' ? 2 : whyLeaderIsStuck(world, node) === '' ? 0 : 1);
  return world.nodes
    .filter((node) => node.status !== 'down' && leaderStateOf(node) !== null)
    .sort((a, b) => rank(a) - rank(b) || b.server.persistent.currentTerm - a.server.persistent.currentTerm);
}

/** Who leads, if anybody does. */
export const leaderOf = (world: World): SimNode | null => leadersOf(world)[0] ?? null;

/** What keeps a leader from committing anything; '' when nothing does. */
export function whyLeaderIsStuck(world: World, { id, status, server }: SimNode): IsolationReason | 'paused' {
  if (status === 'paused') return 'paused';
  return isolationReason(connectivityOf(world), { id, currentTerm: server.persistent.currentTerm });
}

export function leaderStateOf({ server }: SimNode): Leader | null {
  const { role } = server.volatile;
  return role.name === 'leader' ? role : null;
}

/** MC-8: whoever is no member is sent nothing. */
export function replicatesTo({ options }: World, leader: SimNode, server: ServerId): boolean {
  const role = leaderStateOf(leader);
  return role !== null && receiversOf(leader.server, role, options).includes(server);
}

/** What a leader needs before it commits more. */
export function progressOfLeader(world: World, leader: SimNode): CommitProgress {
  const { server } = leader;
  const { log, currentTerm } = server.persistent;
  return commitProgressOf({
    currentTerm,
    commitIndex: server.volatile.commitIndex,
    lastIndex: lastIndex(log),
    termAt: (index) => termAt(log, index),
    copiesAt: (index) => quorumStatusAt(world, leader, holdersOf(world, entryAt(log, index)!)),
    anyTerm: world.unsafe.includes('commitsByCount'),
  });
}
