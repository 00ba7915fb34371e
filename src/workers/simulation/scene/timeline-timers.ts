/**
 * Finds the periods on a scene's timeline that a clock measures: leases, leader stickiness and election timers. A scene
 * is the data behind one picture of a run. Its focus lists the servers, clients, messages and fields to show.
 */
import type { Focus } from '../../../formats/focus.ts';
import type { History, LeasePeriod } from '../../../history/index.ts';
import { leasesAsOf } from '../../../history/record/lease-record.ts';
import type { Server, ServerId } from '../../../raft/core/types.ts';
import { heartbeatRoundsOf, isLeaseRenewal } from '../../../raft/replication/heartbeat-rounds.ts';
import { isFollowerInContact } from '../../../raft/core/state.ts';
import { isLeader } from '../../../sim/conditions/predicates/event-tests.ts';
import type { Micros, SimEvent } from '../../../sim/state/types.ts';
import { nodeOf, type World } from '../../../sim/state/world.ts';
import type { SceneLease, TimerPeriod } from './timeline-types.ts';

const MAX_LEASES = 12;

/** Returns the leases that were valid after `from`. */
export function sceneLeases(history: History, events: readonly SimEvent[], from: Micros): readonly SceneLease[] {
  return leasesAsOf(history.timeline.leases, history.world)
    .map(({ period }) => period)
    .filter(({ until }) => until > from)
    .slice(-MAX_LEASES)
    .map((lease) => ({ ...lease, renewedAt: renewalTimeOf(lease, events) }));
}

function renewalTimeOf({ server, until }: LeasePeriod, events: readonly SimEvent[]): Micros | null {
  const leaderEvents = events.filter((event) => event.server === server && event.at < until);
  const round = leaderEvents.flatMap(({ firedRules }) => firedRules).findLast(isLeaseRenewal)?.facts['round'] ?? NaN;
  const beginsRound = ({ before, after }: SimEvent): boolean =>
    heartbeatRoundsOf(before!).round < round && heartbeatRoundsOf(after!).round >= round;
  return leaderEvents.findLast(beginsRound)?.at ?? null;
}

/**
 * Returns the server's election timer if the focus asks for it, and otherwise its leader stickiness if leases depend
 * on it. A period that ended after `from` is preferred to the one that is running, because it explains what followed.
 */
export function timerPeriodOf(
  world: World,
  events: readonly SimEvent[],
  server: ServerId,
  { fields }: Focus,
  from: Micros,
): TimerPeriod | null {
  const node = nodeOf(world, server);
  const ownEvents = events.filter((event) => event.server === server);
  if (fields?.includes('electionTimer')) {
    const expiry = ownEvents.findLast(
      ({ kind, timer, before }) => kind === 'timeout' && timer === 'election' && !isLeader(before),
    );
    if (expiry && expiry.at > from) return { kind: 'electionTimer', at: expiry.waitStartedAt, until: expiry.at };
    const { setAt, deadline } = node.electionTimer;
    return deadline === Infinity || isLeader(node.server)
      ? null
      : { kind: 'electionTimer', at: setAt, until: deadline };
  }
  if (world.options.leases !== true || world.options.stickiness !== true) return null;
  const end = ownEvents.find((event) => event.at > from && endsStickiness(event));
  const until = end?.at ?? node.minElectionTimer.deadline;
  if (until === Infinity || (end === undefined && !hearsLeader(node.server))) return null;
  const contact = ownEvents.findLast((event) => event.id < (end?.id ?? Infinity) && beginsStickiness(event));
  return contact === undefined
    ? null
    : { kind: 'stickiness', at: contact.at, until, isCutShort: end?.command?.name === 'crash' };
}

const hearsLeader = ({ volatile: { role } }: Server): boolean => isFollowerInContact(role);

const endsStickiness = ({ before, after, command }: SimEvent): boolean =>
  command?.name !== 'restart' && hearsLeader(before!) && (command?.name === 'crash' || !hearsLeader(after!));

/** Each message from the leader begins the period again. So does a restart. */
function beginsStickiness({ after, envelope, lossReason, command }: SimEvent): boolean {
  const isFromLeader = envelope?.from === after!.volatile.leaderId && envelope.body.type.endsWith('Request');
  return hearsLeader(after!) && lossReason === null && (isFromLeader || command?.name === 'restart');
}
