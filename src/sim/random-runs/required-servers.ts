/** For which servers progress is promised: those that decide, and of them all but a minority (L1). */
import {
  changeIndexOf,
  configurationOf,
  isVoterIn,
  isJoint,
  latestConfiguration,
  isMajority,
  membersIn,
} from '../../raft/core/configuration.ts';
import { sameConfiguration } from '../../raft/core/log.ts';
import type { Configuration, ServerId } from '../../raft/core/types.ts';
import { currentConfiguration, newestLeader } from '../analysis/configuration.ts';
import type { SimNode } from '../state/node.ts';
import { preventsDisruptiveServers } from '../settings/options.ts';
import { nodeOf, type World } from '../state/world.ts';

/**
 * The members, and those that the leader has been asked to add. While no majority of the members goes by that, any server
 * may be needed: the last change may be known to the one that it removes, and to nobody else.
 */
export function requiredServers(world: World): readonly ServerId[] {
  const leader = newestLeader(world);
  const now =
    leader === null ? currentConfiguration(world) : latestConfiguration(leader.server.persistent.log, world.options);
  const goesByIt = (id: ServerId): boolean =>
    sameConfiguration(configurationOf(nodeOf(world, id).server, world.options), now);
  if (!isMajority(now, goesByIt)) return world.nodes.map(({ id }) => id);
  return [...new Set([now, ...requestedConfigurations(leader)].flatMap(membersIn))].sort((a, b) => a - b);
}

function requestedConfigurations(leader: SimNode | null): readonly Configuration[] {
  const role = leader?.server.volatile.role;
  return role?.name === 'leader' ? role.extras.changes : [];
}

/** Those of `some` that can all be missing, and every majority is there all the same. */
export function dispensableServers(
  world: World,
  members: readonly ServerId[],
  some: readonly ServerId[],
): readonly ServerId[] {
  const configurations = members.flatMap((member) => configurationsUsedBy(world, member));
  return some.reduce<readonly ServerId[]>((missing, id) => {
    const more = [...missing, id];
    const canDecide = (one: Configuration) => isMajority(one, (voter) => !more.includes(voter));
    return configurations.every(canDecide) ? more : missing;
  }, []);
}

/** A member leads, the last change of the members is through, and no other one is wanted. */
export function isMembershipSettled(world: World): boolean {
  const leader = newestLeader(world);
  if (leader === null) return false;
  const { persistent, volatile } = leader.server;
  if (requestedConfigurations(leader).length > 0) return false;
  const now = latestConfiguration(persistent.log, world.options);
  return isVoterIn(now, leader.id) && !isJoint(now) && changeIndexOf(persistent.log) <= volatile.commitIndex;
}

/** MC-12: whether somebody that is no member stands for election, and nothing keeps the members from listening. */
export function hasDisruptiveServer(world: World): boolean {
  const { nodes, options } = world;
  if (preventsDisruptiveServers(options)) return false;
  const members = membersIn(currentConfiguration(world));
  return nodes.some(({ id, election }) => !members.includes(id) && election.deadline !== Infinity);
}

/** What it goes by, and what it is going to go by: with members at apply these differ for a while. */
function configurationsUsedBy(world: World, id: ServerId): readonly Configuration[] {
  const { server } = nodeOf(world, id);
  const latest = latestConfiguration(server.persistent.log, world.options);
  return [configurationOf(server, world.options), latest].filter(({ voters }) => voters.length > 0);
}
