/** The end of a random run: heal all faults, then require the cluster to make progress. */
import { membersIn } from '../../raft/core/configuration.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { currentConfiguration, newestLeader } from '../analysis/configuration.ts';
import { findElectionDeadlock } from '../analysis/election-deadlock.ts';
import {
  advanceTo,
  type CommandFunction,
  DEFAULT_SETTINGS,
  executeCommand,
  messagesInFlight,
  SETTINGS,
  toArray,
  type World,
} from '../index.ts';
import { preventsDisruptiveServers } from '../settings/options.ts';
import { ACCURATE_CLOCK } from '../state/node.ts';
import { nodeOf } from '../state/world.ts';
import { SECOND } from '../util/time.ts';
import type { RandomSource } from './random-source.ts';
import { dispensableServers, hasDisruptiveServer, isMembershipSettled, requiredServers } from './required-servers.ts';

/**
 * The progress that was missing after healing; '' if none was. `stability`: the leader changed. `copies`: a reachable member
 * has not applied all committed entries. `members`: a membership change is unfinished. `read`: a read got no response.
 */
export type LivenessFailure = '' | 'leader' | 'commit' | 'stability' | 'copies' | 'members' | 'read';

/** L1 allows twenty election timeouts. */
export const TIME_TO_ELECT = 20 * DEFAULT_SETTINGS.electionTimeoutMax;

const TIME_TO_COMMIT = 5 * SECOND;

/** Long enough to probe and then send a log of thousands of entries, one per round trip. */
const TIME_TO_REPLICATE = 120 * SECOND;

/** A broken rule can cause an endless flood of messages. */
const EVENTS_TO_REPLICATE = 200_000;

/**
 * Heals every fault. Commands that have nothing to heal are rejected, which is harmless. Log compaction stays on, so that
 * lagging servers have to catch up through snapshots.
 */
export function healAllFaults(world: World, doNow: CommandFunction<void>): void {
  const turned = SETTINGS.filter(({ id }) => id !== 'compactAfter');
  // Twice, since the shortest timeout may not pass the longest one on the way.
  for (const { id } of [...turned, ...turned]) doNow('setDial', { dial: id, value: DEFAULT_SETTINGS[id] });
  // What the manual clock held sets out.
  doNow('setClock', { clock: 'auto' });
  doNow('healAll', {});
  for (const { id, status, clock } of world.nodes) {
    if (status === 'down') doNow('restart', { server: id });
    if (status === 'paused') doNow('resume', { server: id });
    if (clock.rate !== ACCURATE_CLOCK.rate) doNow('drift', { server: id, rate: ACCURATE_CLOCK.rate });
  }
  for (const { id, fate } of messagesInFlight(world)) if (fate === 'held') doNow('release', { message: id });
}

/** Checks liveness after `healAllFaults`: a leader is elected, stays, commits a write and finishes every membership change. */
export function checkLiveness(world: World, dice: RandomSource, changesMembers: boolean): LivenessFailure {
  const members = changesMembers ? settleMembership(world, dice) : world.nodes.map(({ id }) => id);
  const whole = isolateMinority(world, dice, members);
  advanceTo(world, world.now + TIME_TO_ELECT);
  if (changesMembers) finishMembershipChanges(world);
  return hasDisruptiveServer(world) ? '' : checkProgress(world, whole);
}

/**
 * Finishes pending membership changes and returns the members. A removed server that was never told keeps starting elections
 * (MC-12), so it is shut down unless PreVote or leader stickiness protects the members from it.
 */
function settleMembership(world: World, dice: RandomSource): readonly ServerId[] {
  const leavesOthers = preventsDisruptiveServers(world.options) && dice(1) === 0;
  const partWithOthers = (): readonly ServerId[] => {
    const members = requiredServers(world);
    if (leavesOthers) return members;
    for (const { id, status } of world.nodes) {
      const belongs = members.includes(id);
      if (belongs !== (status === 'up')) executeCommand(world, belongs ? 'restart' : 'crash', { server: id });
    }
    return members;
  };
  partWithOthers();
  advanceTo(world, world.now + TIME_TO_ELECT);
  finishMembershipChanges(world);
  return partWithOthers();
}

/**
 * Without the no-op entry, a change that an earlier leader began is committed only with a later write (CM-1). Until then,
 * the servers that it removes may lead in turn (MC-10).
 */
function finishMembershipChanges(world: World): void {
  for (let i = 0; i < world.nodes.length && !isMembershipSettled(world); i++) {
    executeCommand(world, 'write', { op: 'set', key: 'now', value: 'settled', target: newestLeader(world)?.id ?? 0 });
    advanceTo(world, world.now + TIME_TO_COMMIT);
  }
}

/**
 * May isolate a minority before progress is checked, and returns the members that are still fully connected. A connected
 * majority must elect a leader that stays in office and commits:
 * - with any options if no link is cut, even with PreVote or leader stickiness but no CheckQuorum: the leader hears every
 *   server, and a server with a higher term replies to it (PV-7), so it is deposed at most once;
 * - with any options if no message from the minority reaches the majority;
 * - only with both PreVote and CheckQuorum if some messages do. Without PreVote, the minority deposes every leader. Without
 *   CheckQuorum, a leader that hears too few servers keeps its followers from electing another (CQ-4).
 */
function isolateMinority(world: World, dice: RandomSource, members: readonly ServerId[]): readonly ServerId[] {
  const first = dice(members.length - 1);
  const inTurn = members.map((_, i) => members[(first + i) % members.length]!);
  const outsiders = dispensableServers(world, members, inTurn.slice(0, dice((members.length - 1) >> 1)));
  const { preVote, checkQuorum } = world.options;
  const leaks = dice(1) === 0 && preVote === true && checkQuorum === true;
  if (outsiders.length === 0 || dice(1) === 0) return members;
  if (!leaks) executeCommand(world, 'partition', { sides: [outsiders] });
  for (const from of leaks ? members : []) {
    for (const to of members) {
      const crosses = from !== to && (outsiders.includes(from) || outsiders.includes(to));
      if (crosses && dice(1) === 0) executeCommand(world, 'cutOneWay', { from, to });
    }
  }
  return members.filter((id) => !outsiders.includes(id));
}

/** A leader exists, stays in office, commits a write and brings the servers in `whole` up to date (L1 to L3, LR-3). */
function checkProgress(world: World, whole: readonly ServerId[]): LivenessFailure {
  const leader = newestLeader(world);
  // The only accepted reason for having no leader is the documented deadlock of `membersAtApply`.
  if (leader === null) return findElectionDeadlock(world) === null ? 'leader' : '';
  const operation = world.clients.nextOperation;
  // Where nothing is cut, the client finds it by itself.
  const target = whole.length === world.nodes.length ? 0 : leader.id;
  executeCommand(world, 'write', { op: 'set', key: 'last', value: 'word', target });
  const { currentTerm } = leader.server.persistent;
  advanceTo(world, world.now + TIME_TO_COMMIT);
  const done = toArray(world.clients.closed).some(({ id, outcome }) => id === operation && outcome === 'done');
  if (!done) return 'commit';
  if (newestLeader(world) !== leader || leader.server.persistent.currentTerm !== currentTerm) return 'stability';
  if (!isMembershipSettled(world)) return 'members';
  // A leader outside `whole` may not reach every member.
  if (!whole.includes(leader.id)) return '';
  const reachable = membersIn(currentConfiguration(world)).filter((id) => whole.includes(id));
  const isUpToDate = (id: ServerId): boolean => nodeOf(world, id).machine.applied === leader.machine.applied;
  return awaitReplication(world, () => reachable.every(isUpToDate)) ? '' : 'copies';
}

/** Runs until `isDone` holds, and returns false if it still does not when the time or the events are used up. */
export function awaitReplication(world: World, isDone: () => boolean): boolean {
  const deadline = world.now + TIME_TO_REPLICATE;
  const lastEvent = world.events + EVENTS_TO_REPLICATE;
  while (world.now < deadline && world.events < lastEvent && !isDone()) advanceTo(world, world.now + SECOND);
  return isDone();
}
