/** What the commands that change the members have in common: who is asked, and for what. */
import { plannedMembers } from '../../raft/membership.ts';
import type { Configuration, ServerId } from '../../raft/types.ts';
import { networkOf } from '../connectivity.ts';
import { deadlockOf } from '../deadlock.ts';
import { happensAt } from '../draft.ts';
import { handle } from '../handle.ts';
import { newestLeader } from '../members.ts';
import { hasMajority } from '../reach.ts';
import type { Refusal } from '../types.ts';
import { nodeOf, type World } from '../world.ts';
import { LAST_SERVER, type Param } from './define.ts';
import { notRunning, refuse } from './refusals.ts';

/** The parameter of all these commands: most readers need not care. */
export const ASKED = {
  name: 'leader',
  type: 'target',
  label: 'Leader',
  zero: 'whoever leads',
} as const satisfies Param;

/** Why nobody can be asked now; null when somebody can. */
export function noLeader(world: World, leader: ServerId): Refusal | null {
  if (leader === 0) {
    const newest = newestLeader(world);
    if (newest !== null) return notRunning(world, newest.id);
    if (deadlockOf(world) !== null) return refuse('electionDeadlock');
    return refuse(hasMajority(networkOf(world)) ? 'nobodyLeads' : 'noMajority');
  }
  const idle = notRunning(world, leader);
  if (idle !== null) return idle;
  return nodeOf(world, leader).server.volatile.role.name === 'leader'
    ? null
    : refuse('cannotChange', { server: leader });
}

export const askedLeader = (world: World, leader: ServerId): ServerId => leader || newestLeader(world)!.id;

/** Who the members will be when all that the leader has been asked for is done. */
export const plannedAt = (world: World, leader: ServerId): Configuration =>
  plannedMembers(nodeOf(world, askedLeader(world, leader)).server, world.options);

/** MC-6: every one of `wanted` is one more change, made after the one before. */
export function ask(world: World, leader: ServerId, ...wanted: readonly Members[]): void {
  const node = nodeOf(world, askedLeader(world, leader));
  happensAt(world, node);
  for (const { voters, learners } of wanted) handle(world, node, { type: 'changeMembers', voters, learners });
}
type Members = Pick<Configuration, 'voters' | 'learners'>;

/** The members with one of them in another place, or in none. */
export function withStanding(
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

export const hasRoom = (world: World): Refusal | null =>
  world.nodes.length < LAST_SERVER ? null : refuse('tooManyServers', { servers: LAST_SERVER });
