/** Executes the commands that request a membership change from the leader. */
import { countDifferences } from '#raft/core/configuration.ts';
import type { Configuration, ServerId } from '#raft/core/types.ts';
import { plannedConfiguration } from '#raft/membership/changes.ts';
import { newestLeader, type MemberStatus } from '../analysis/configuration.ts';
import { connectivityOf } from '../analysis/connectivity.ts';
import { findElectionDeadlock } from '../analysis/election-deadlock.ts';
import { hasConnectedQuorum } from '../analysis/reachability.ts';
import type { MEMBERSHIP_COMMANDS } from '../commands/membership.ts';
import { MAX_SERVER_ID } from '../commands/params.ts';
import type { CommandRejection } from '../commands/rejections.ts';
import { addServerNode } from '../engine/new-server.ts';
import { stepServer } from '../engine/raft-driver.ts';
import { setEventServer } from '../state/event-draft.ts';
import { nodeOf, type World } from '../state/world.ts';
import type { CommandHandlers } from './handler.ts';
import { rejectIfNotRunning, rejectCommand, rejectIfUnknownServer } from './preconditions.ts';
import { ANY_SERVER } from '../util/wildcards.ts';

export const MEMBERSHIP_HANDLERS: CommandHandlers<typeof MEMBERSHIP_COMMANDS> = {
  promote: {
    check: (world, { server, leader }) =>
      rejectIfUnknownServer(world, server) ??
      rejectIfNoLeader(world, leader) ??
      (configurationAfterRequestedChanges(world, leader).voters.includes(server)
        ? rejectCommand('alreadyVoter', { server })
        : null),
    apply: (world, { server, leader }) => requestMemberStatus(world, leader, server, 'voter'),
  },
  demote: {
    check: (world, { server, leader }) => {
      const problem = rejectIfUnknownServer(world, server) ?? rejectIfNoLeader(world, leader);
      if (problem !== null) return problem;
      const { voters, learners } = configurationAfterRequestedChanges(world, leader);
      if (learners.includes(server)) return rejectCommand('alreadyLearner', { server });
      return voters.length === 1 && voters[0] === server ? rejectCommand('onlyVoter', { server }) : null;
    },
    apply: (world, { server, leader }) => requestMemberStatus(world, leader, server, 'learner'),
  },
  replaceServer: {
    check: (world, { server, leader }) => {
      const problem =
        rejectIfUnknownServer(world, server) ?? rejectIfClusterFull(world) ?? rejectIfNoLeader(world, leader);
      if (problem !== null) return problem;
      const { voters, learners } = configurationAfterRequestedChanges(world, leader);
      return voters.includes(server) || learners.includes(server) ? null : rejectCommand('notAMember', { server });
    },
    apply: (world, { server, leader }) => {
      const plannedMembers = configurationAfterRequestedChanges(world, leader);
      const memberStatus = plannedMembers.voters.includes(server) ? 'voter' : 'learner';
      const withNewServer = withMemberStatus(
        plannedMembers,
        addServerNode(world, targetLeader(world, leader)),
        memberStatus,
      );
      requestMembershipChanges(world, leader, withNewServer, withMemberStatus(withNewServer, server, 'none'));
    },
  },
  removeServer: {
    check: (world, { server, leader }) => {
      const problem = rejectIfUnknownServer(world, server) ?? rejectIfNoLeader(world, leader);
      if (problem !== null) return problem;
      const { voters, learners } = configurationAfterRequestedChanges(world, leader);
      if (!voters.includes(server) && !learners.includes(server)) return rejectCommand('notAMember', { server });
      return voters.length === 1 && voters[0] === server ? rejectCommand('onlyVoter', { server }) : null;
    },
    apply: (world, { server, leader }) => requestMemberStatus(world, leader, server, 'none'),
  },
  addServer: {
    check: (world, { leader }) => rejectIfClusterFull(world) ?? rejectIfNoLeader(world, leader),
    apply: (world, { as: memberStatus, leader }) => {
      const plannedMembers = configurationAfterRequestedChanges(world, leader);
      const newServerId = addServerNode(world, targetLeader(world, leader));
      requestMembershipChanges(world, leader, withMemberStatus(plannedMembers, newServerId, memberStatus));
    },
  },
  changeMembership: {
    check: (world, { voters, learners, leader }) => {
      const problem = rejectIfNoLeader(world, leader);
      if (problem !== null) return problem;
      // New servers must have the next unused ids, without a gap.
      const outOfOrderId = newServersIn(world, voters, learners).find((id, i) => id !== world.nodes.length + 1 + i);
      if (outOfOrderId !== undefined)
        return rejectCommand('notNextServerId', { server: outOfOrderId, next: world.nodes.length + 1 });
      const plannedMembers = configurationAfterRequestedChanges(world, leader);
      const isUnchanged =
        countDifferences(plannedMembers.voters, voters) + countDifferences(plannedMembers.learners, learners) === 0;
      return isUnchanged ? rejectCommand('configurationUnchanged') : null;
    },
    apply: (world, { voters, learners, leader }) => {
      const leaderId = targetLeader(world, leader);
      newServersIn(world, voters, learners).forEach(() => addServerNode(world, leaderId));
      requestMembershipChanges(world, leader, { voters, learners });
    },
  },
};

/** Rejects unless `leader` is a running leader. `ANY_SERVER` means the leader of the highest term. */
function rejectIfNoLeader(world: World, leader: ServerId): CommandRejection | null {
  if (leader === ANY_SERVER) {
    const currentLeader = newestLeader(world);
    if (currentLeader !== null) return rejectIfNotRunning(world, currentLeader.id);
    if (findElectionDeadlock(world) !== null) return rejectCommand('electionDeadlock');
    return rejectCommand(hasConnectedQuorum(connectivityOf(world)) ? 'clusterHasNoLeader' : 'noMajority');
  }
  const rejection = rejectIfNotRunning(world, leader);
  if (rejection !== null) return rejection;
  return nodeOf(world, leader).server.volatile.role.name === 'leader'
    ? null
    : rejectCommand('changeNeedsLeader', { server: leader });
}

const targetLeader = (world: World, leader: ServerId): ServerId =>
  leader === ANY_SERVER ? newestLeader(world)!.id : leader;

/** The configuration after the leader has completed all requested changes. */
export const configurationAfterRequestedChanges = (world: World, leader: ServerId): Configuration =>
  plannedConfiguration(nodeOf(world, targetLeader(world, leader)).server, world.options);

/** Requests one change for each of `configurations`. The leader makes them in order. */
function requestMembershipChanges(
  world: World,
  leader: ServerId,
  ...configurations: readonly VotersAndLearners[]
): void {
  const node = nodeOf(world, targetLeader(world, leader));
  setEventServer(world, node);
  for (const { voters, learners } of configurations)
    stepServer(world, node, { type: 'changeMembers', voters, learners });
}

function requestMemberStatus(world: World, leader: ServerId, server: ServerId, status: MemberStatus): void {
  const planned = configurationAfterRequestedChanges(world, leader);
  requestMembershipChanges(world, leader, withMemberStatus(planned, server, status));
}

type VotersAndLearners = Pick<Configuration, 'voters' | 'learners'>;

/** The same configuration with `server` as a voter, as a learner, or removed. */
function withMemberStatus(
  { voters, learners }: VotersAndLearners,
  server: ServerId,
  status: MemberStatus,
): VotersAndLearners {
  const withoutServer = (ids: readonly ServerId[]) => ids.filter((id) => id !== server);
  return {
    voters: status === 'voter' ? [...withoutServer(voters), server] : withoutServer(voters),
    learners: status === 'learner' ? [...withoutServer(learners), server] : withoutServer(learners),
  };
}

const rejectIfClusterFull = (world: World): CommandRejection | null =>
  world.nodes.length < MAX_SERVER_ID ? null : rejectCommand('tooManyServers', { servers: MAX_SERVER_ID });

/** The listed servers that don't exist yet, in order. */
const newServersIn = (world: World, voters: readonly ServerId[], learners: readonly ServerId[]): readonly ServerId[] =>
  [...voters, ...learners].filter((id) => id > world.nodes.length && id <= MAX_SERVER_ID).sort((a, b) => a - b);
