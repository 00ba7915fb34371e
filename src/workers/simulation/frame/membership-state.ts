/**
 * Builds the membership part of a frame: the current configuration, the one that each server uses, and any change in
 * progress. A frame is the state update that the worker sends to the page.
 */
import {
  latestConfigurationIndex,
  configurationAt,
  configurationOf,
  activeConfigurationIndex,
  isJoint,
  latestConfiguration,
} from '../../../raft/core/configuration.ts';
import { sameConfiguration } from '../../../raft/core/log.ts';
import { catchUpBlockerOf } from '../../../raft/membership/catch-up.ts';
import { changeBlockerOf, MEMBERSHIP_CHANGE_RULES } from '../../../raft/membership/changes.ts';
import { leaderExtrasOf } from '../../../raft/core/state.ts';
import type { Configuration, LeaderExtras, Server } from '../../../raft/core/types.ts';
import { activeRules } from '../../../raft/core/rules.ts';
import { currentConfiguration, newestLeader, memberStatusIn, type World } from '../../../sim/index.ts';
import type { KnownConfiguration, MembershipChangeState, MembershipChangeStep, MembershipState } from './types.ts';

export function membershipState(world: World): MembershipState {
  const { nodes, options } = world;
  const knownConfigurations: KnownConfiguration[] = [];
  const positions = nodes.map(({ server }) => {
    const configuration = configurationOf(server, options);
    const index = activeConfigurationIndex(server, options);
    // `index` is the configuration's log index, and `position` is its place in `knownConfigurations`.
    const position = knownConfigurations.findIndex((entry) => sameConfiguration(entry.configuration, configuration));
    if (position < 0) return knownConfigurations.push({ index, configuration }) - 1;
    if (index < knownConfigurations[position]!.index) knownConfigurations[position] = { index, configuration };
    return position;
  });
  const activeConfiguration = currentConfiguration(world);
  return {
    current: activeConfiguration,
    // Server ids start at 1, so the first element is a placeholder.
    configurationByServer: [-1, ...positions],
    configurationsInUse: knownConfigurations,
    change: changeState(world),
    step: changeStep(world),
  };
}

/** Returns the leader with the highest term, or null. `extras.changes` are the configurations it has yet to append. */
function currentLeader(world: World): { readonly server: Server; readonly extras: LeaderExtras } | null {
  const server = newestLeader(world)?.server;
  const role = server?.volatile.role;
  return role?.name === 'leader' ? { server: server!, extras: leaderExtrasOf(role) } : null;
}

/** Returns which configuration decides at this stage of a membership change, or null if no change is in progress. */
function changeStep(world: World): MembershipChangeStep | null {
  const { options } = world;
  const leader = currentLeader(world);
  if (leader === null) return null;
  const { server, extras } = leader;
  const { log } = server.persistent;
  const [activeConfiguration, lastConfiguration] = [
    configurationOf(server, options),
    latestConfiguration(log, options),
  ];
  if (isJoint(activeConfiguration)) return { decidingConfiguration: 'both', isJoint: true };
  const activeIndex = activeConfigurationIndex(server, options);
  if (activeIndex > server.volatile.commitIndex) {
    return { decidingConfiguration: 'new', isJoint: isJoint(configurationAt(log, activeIndex - 1, options)) };
  }
  // If configurations take effect at apply time, the latest one can be in the log but not yet in effect.
  if (!sameConfiguration(activeConfiguration, lastConfiguration))
    return { decidingConfiguration: 'old', isJoint: isJoint(lastConfiguration) };
  const [nextConfiguration] = extras.changes;
  return nextConfiguration === undefined
    ? null
    : {
        decidingConfiguration: 'old',
        isJoint: activeRules(MEMBERSHIP_CHANGE_RULES, options).needsJointConsensus(
          activeConfiguration.voters,
          nextConfiguration.voters,
        ),
      };
}

function changeState(world: World): MembershipChangeState | null {
  const leader = currentLeader(world);
  if (leader === null || leader.extras.changes.length === 0) return null;
  const { server, extras } = leader;
  const { role } = server.volatile;
  const { changes, catchUp } = extras;
  const catchUpBlockingRule = role.name === 'leader' ? catchUpBlockerOf(role) : null;
  const isCatchingUp = catchUp !== null && catchUpBlockingRule !== null;
  const blockingRule = changeBlockerOf(server, world.options);
  return {
    leader: server.id,
    requestedConfigurations: changes,
    catchUp: isCatchingUp ? { servers: catchUp.servers, round: catchUp.round, targetIndex: catchUp.upTo } : null,
    // The id of the rule that blocks the change. A leadership transfer in progress (LT-1) takes precedence.
    waitsFor: blockingRule === 'LT-1' ? blockingRule : (catchUpBlockingRule ?? blockingRule),
  };
}

/**
 * Returns the configuration that determines which servers are drawn as members. If the user has turned off a Raft
 * rule, some servers may use a newer configuration than the leader and elect their own leader (Figure 10), so that
 * configuration's voters are included too.
 */
export function displayedConfiguration(world: World): Configuration {
  const { nodes, options, disabledRules } = world;
  const activeConfiguration = currentConfiguration(world);
  const leader = newestLeader(world);
  if (disabledRules.length === 0 || leader === null) return activeConfiguration;
  const activeIndex = activeConfigurationIndex(leader.server, options);
  const nodesAhead = nodes.filter(({ server }) => activeConfigurationIndex(server, options) > activeIndex);
  const newerVoters = new Set(nodesAhead.flatMap(({ server }) => configurationOf(server, options).voters));
  return {
    ...activeConfiguration,
    voters: [
      ...activeConfiguration.voters,
      ...[...newerVoters].filter((id) => memberStatusIn(activeConfiguration, id) === 'none'),
    ],
  };
}

/**
 * Lists the values that the membership state is built from. If they are all identical, the state needn't be sent again.
 */
export const membershipDependencies = (world: World): readonly unknown[] => [
  ...listsOf(currentConfiguration(world)),
  ...world.nodes.flatMap(({ server }) => [
    activeConfigurationIndex(server, world.options),
    ...listsOf(configurationOf(server, world.options)),
  ]),
  ...changeDependencies(world),
];

/** The initial configuration is a new object on every call, but its arrays keep their identity. */
const listsOf = ({ voters, outgoing, learners }: Configuration): readonly unknown[] => [voters, outgoing, learners];

function changeDependencies(world: World): readonly unknown[] {
  const leader = currentLeader(world);
  if (leader === null) return [];
  const { server, extras } = leader;
  const { changes, catchUp } = extras;
  const lastChangeIndex = latestConfigurationIndex(server.persistent.log);
  const blockingRule = changes.length > 0 && changeBlockerOf(server, world.options);
  return [server.id, changes, catchUp, blockingRule, lastChangeIndex, lastChangeIndex > server.volatile.commitIndex];
}
