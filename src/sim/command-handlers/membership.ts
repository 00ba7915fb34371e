/** What the commands that change the members have in common: who is asked, and for what. */
import { plannedConfiguration as plannedMembers } from '../../raft/membership/changes.ts';
import type { Configuration, ServerId } from '../../raft/core/types.ts';
import { connectivityOf } from '../analysis/connectivity.ts';
import { findElectionDeadlock } from '../analysis/election-deadlock.ts';
import { setEventServer } from '../state/event-draft.ts';
import { stepServer } from '../engine/raft-driver.ts';
import { newestLeader } from '../analysis/configuration.ts';
import { hasMajority } from '../analysis/reachability.ts';
import type { CommandRejection } from '../state/types.ts';
import { nodeOf, type World } from '../state/world.ts';
import { MAX_SERVER_ID, type CommandParam } from '../commands/define.ts';
import { notRunning, rejectCommand } from './preconditions.ts';

/** The parameter of all these commands: most readers need not care. */
export const LEADER_PARAM = {
  name: 'leader',
  type: 'target',
  label: 'Leader',
  zero: 'whoever leads',
} as const satisfies CommandParam;

/** Why nobody can be asked now; null when somebody can. */
export function noLeader(world: World, leader: ServerId): CommandRejection | null {
  if (leader === 0) {
    const newest = newestLeader(world);
    if (newest !== null) return notRunning(world, newest.id);
    if (findElectionDeadlock(world) !== null) return rejectCommand('electionDeadlock');
    return rejectCommand(hasMajority(connectivityOf(world)) ? 'nobodyLeads' : 'noMajority');
  }
  const idle = notRunning(world, leader);
  if (idle !== null) return idle;
  return nodeOf(world, leader).server.volatile.role.name === 'leader'
    ? null
    : rejectCommand('cannotChange', { server: leader });
}

export const askedLeader = (world: World, leader: ServerId): ServerId => leader || newestLeader(world)!.id;

/** Who the members will be when all that the leader has been asked for is done. */
export const plannedConfiguration = (world: World, leader: ServerId): Configuration =>
  plannedMembers(nodeOf(world, askedLeader(world, leader)).server, world.options);

/** MC-6: every one of `wanted` is one more change, made after the one before. */
export function requestMembershipChanges(world: World, leader: ServerId, ...wanted: readonly Members[]): void {
  const node = nodeOf(world, askedLeader(world, leader));
  setEventServer(world, node);
  for (const { voters, learners } of wanted) stepServer(world, node, { type: 'changeMembers', voters, learners });
}
type Members = Pick<Configuration, 'voters' | 'learners'>;

/** The members with one of them in another place, or in none. */
export function withMemberStatus(
  { voters, learners }: Members,
  server: ServerId,
  standing: 'voter' | 'learner' | 'none',
): Members {
  const without = (ids: readonly ServerId[]) => ids.filter((id) => id !== server);
  return {
    voters: standing === 'voter' ? [...without(voters), server] : without(voters),
    learners: standing === 'learner' ? [...without(learners), server] : without(learners),
  };
}

export const clusterFull = (world: World): CommandRejection | null =>
  world.nodes.length < MAX_SERVER_ID ? null : rejectCommand('tooManyServers', { servers: MAX_SERVER_ID });
