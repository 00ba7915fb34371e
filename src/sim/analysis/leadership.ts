/** The conditions under which a sentence may say that a leader has a majority or stays, or that a server is back. */
import { latestConfiguration } from '#raft/core/configuration.ts';
import { isReplicationTarget } from '#raft/core/replication-targets.ts';
import { leaderExtrasOf } from '#raft/core/state.ts';
import { NOBODY, type ServerId } from '#raft/core/types.ts';
import { currentConfiguration, memberStatusIn } from './configuration.ts';
import { connectivityOf, isConnectedToQuorum, connectedLeaders } from './connectivity.ts';
import { isolationReason, reachabilityOf } from './reachability.ts';
import { losesEverything } from '../network/degraded-links.ts';
import { nodeOf, type World } from '../state/world.ts';

/** Returns the leader that can commit new entries, if there is exactly one. */
export function workingLeader(world: World): ServerId | undefined {
  const network = {
    ...connectivityOf(world),
    isCut: (from: ServerId, to: ServerId) => losesEverything(world, from, to),
  };
  const leaders = connectedLeaders(world).filter(
    (id) => isolationReason(network, { id, ...nodeOf(world, id).server.persistent }) === '',
  );
  return leaders.length === 1 ? leaders[0] : undefined;
}

/** Returns that leader, unless it is giving up its role, or a follower’s next reply will show it a higher term. */
export function lastingLeader(world: World): ServerId | undefined {
  const leader = workingLeader(world);
  if (leader === undefined) return undefined;
  const { server } = nodeOf(world, leader);
  const { role } = server.volatile;
  if (role.name !== 'leader') return undefined;
  const { transferee, changes } = leaderExtrasOf(role);
  const configurations = [latestConfiguration(server.persistent.log, world.options), ...changes];
  const isLeaving = transferee !== NOBODY || configurations.some(({ voters }) => !voters.includes(leader));
  const isChallenged = reachabilityOf(connectivityOf(world), leader).responding.some(
    (id) =>
      nodeOf(world, id).server.persistent.currentTerm > server.persistent.currentTerm &&
      isReplicationTarget(server, role, id, world.options),
  );
  return isLeaving || isChallenged ? undefined : leader;
}

export const isRejoined = (world: World, id: ServerId): boolean =>
  nodeOf(world, id).status === 'up' &&
  memberStatusIn(currentConfiguration(world), id) !== 'none' &&
  isConnectedToQuorum(world, id);
