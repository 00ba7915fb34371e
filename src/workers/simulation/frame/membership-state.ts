/** Who decides, what each server believes of it, and the change that is under way. */
import {
  changeIndexOf,
  configurationAt,
  configurationOf,
  activeConfigurationIndex,
  isJoint,
  latestConfiguration,
} from '../../../raft/core/configuration.ts';
import { sameConfiguration } from '../../../raft/core/log.ts';
import { catchUpBlockerOf } from '../../../raft/membership/catch-up.ts';
import { changeBlockerOf } from '../../../raft/membership/changes.ts';
import { extrasIn } from '../../../raft/core/state.ts';
import type { Configuration, LeaderExtras, Server } from '../../../raft/core/types.ts';
import { currentConfiguration, newestLeader, memberStatusIn, type World } from '../../../sim/index.ts';
import type { KnownConfiguration, MembershipChangeState, MembershipChangeStep, MembershipState } from './types.ts';

export function membershipState(world: World): MembershipState {
  const { nodes, options } = world;
  const known: KnownConfiguration[] = [];
  const goesBy = nodes.map(({ server }) => {
    const configuration = configurationOf(server, options);
    const index = activeConfigurationIndex(server, options);
    const place = known.findIndex((one) => sameConfiguration(one.configuration, configuration));
    if (place < 0) return known.push({ index, configuration }) - 1;
    if (index < known[place]!.index) known[place] = { index, configuration };
    return place;
  });
  const now = currentConfiguration(world);
  return { now, goesBy: [-1, ...goesBy], known, change: changeState(world), step: changeStep(world) };
}

/** Who would be asked for a change, and what it has been asked for; null while nobody leads. */
function askedIn(world: World): { readonly server: Server; readonly extras: LeaderExtras } | null {
  const server = newestLeader(world)?.server;
  const role = server?.volatile.role;
  return role?.name === 'leader' ? { server: server!, extras: extrasIn(role) } : null;
}

function changeStep(world: World): MembershipChangeStep | null {
  const { options } = world;
  const asked = askedIn(world);
  if (asked === null) return null;
  const { server, extras } = asked;
  const { log } = server.persistent;
  const [now, latest] = [configurationOf(server, options), latestConfiguration(log, options)];
  if (isJoint(now)) return { now: 'both', isJoint: true };
  const since = activeConfigurationIndex(server, options);
  if (since > server.volatile.commitIndex) {
    return { now: 'new', isJoint: isJoint(configurationAt(log, since - 1, options)) };
  }
  // With `membersAtApply` it is in the log, and not yet in force.
  if (!sameConfiguration(now, latest)) return { now: 'old', isJoint: isJoint(latest) };
  const [wanted] = extras.changes;
  return wanted === undefined ? null : { now: 'old', isJoint: options.rules.needsBoth(now.voters, wanted.voters) };
}

function changeState(world: World): MembershipChangeState | null {
  const asked = askedIn(world);
  if (asked === null || asked.extras.changes.length === 0) return null;
  const { server, extras } = asked;
  const { role } = server.volatile;
  const { changes, catchUp } = extras;
  const catchUpRule = role.name === 'leader' ? catchUpBlockerOf(role) : null;
  const behind = catchUp !== null && catchUpRule !== null;
  const rule = changeBlockerOf(server, world.options);
  return {
    leader: server.id,
    wanted: changes,
    catchUp: behind ? { servers: catchUp.servers, round: catchUp.round, upTo: catchUp.upTo } : null,
    waitsFor: rule === 'LT-1' ? rule : (catchUpRule ?? rule),
  };
}

/**
 * Who counts as a member. Where a rule is off, servers may go by newer members than the newest leader does, and may elect a
 * leader of their own: nobody can say then that they are none (Figure 10).
 */
export function displayedConfiguration(world: World): Configuration {
  const { nodes, options, unsafe } = world;
  const now = currentConfiguration(world);
  const leader = newestLeader(world);
  if (unsafe.length === 0 || leader === null) return now;
  const since = activeConfigurationIndex(leader.server, options);
  const newer = nodes.filter(({ server }) => activeConfigurationIndex(server, options) > since);
  const others = new Set(newer.flatMap(({ server }) => configurationOf(server, options).voters));
  return { ...now, voters: [...now.voters, ...[...others].filter((id) => memberStatusIn(now, id) === 'none')] };
}

/** What it is made from: while all of it is the same, there is nothing new to tell. */
export const membershipDependencies = (world: World): readonly unknown[] => [
  ...listsOf(currentConfiguration(world)),
  ...world.nodes.flatMap(({ server }) => [
    activeConfigurationIndex(server, world.options),
    ...listsOf(configurationOf(server, world.options)),
  ]),
  ...changeParts(world),
];

/** A configuration that no entry has changed is made anew whenever somebody asks; its lists stay the same. */
const listsOf = ({ voters, outgoing, learners }: Configuration): readonly unknown[] => [voters, outgoing, learners];

function changeParts(world: World): readonly unknown[] {
  const asked = askedIn(world);
  if (asked === null) return [];
  const { server, extras } = asked;
  const { changes, catchUp } = extras;
  const latest = changeIndexOf(server.persistent.log);
  const rule = changes.length > 0 && changeBlockerOf(server, world.options);
  return [server.id, changes, catchUp, rule, latest, latest > server.volatile.commitIndex];
}
