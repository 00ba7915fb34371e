/**
 * Brings new servers up to date in rounds before they become voters (diss. §4.2.1). A voter that is missing most of the
 * log could block commits.
 */
import { snapshotInFlightTo } from '../replication/snapshot-chunks.ts';
import { membersOf } from '../core/configuration.ts';
import { actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { lastIndex } from '../core/log.ts';
import { sendAppendEntries } from '../replication/leader.ts';
import { leaderExtrasOf, createLeaderRole, perServerArray, withExtras, withServerValues } from '../core/state.ts';
import { SET_SILENCE_TIMER, CLEAR_SILENCE_TIMER } from '../core/timers.ts';
import { changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
import type { CatchUp, Index, Leader, Options, ServerId } from '../core/types.ts';

const MAX_ROUNDS = 10;

/** MC-7: whether these servers have caught up. If they have not, starts or continues the catch-up. */
export function haveCaughtUp(context: StepContext, servers: readonly ServerId[], options: Options): boolean {
  const leader = context.server.volatile.role as Leader;
  if (servers.length === 0 || !options.rules.mustCatchUp()) return true;
  const { catchUp } = leaderExtrasOf(leader);
  if (catchUp === null) {
    beginCatchUp(context, leader, servers, options);
    return false;
  }
  // `isLevel` means that the new servers have caught up. A round is slow if it outlasts the round's timer.
  if (catchUp.isLevel) return true;
  if (laggingServers(leader, catchUp).length > 0) return false;
  if (catchUp.isSlow) {
    if (catchUp.round === MAX_ROUNDS) abortChanges(context, leader, catchUp);
    else beginCatchUpRound(context, leader, catchUp.servers, catchUp.round + 1);
    return false;
  }
  addReport(context, actedReportWithFacts('MC-7', { round: catchUp.round, upTo: catchUp.upTo }));
  // On a leader, the `silence` timer times the catch-up round.
  emitEffect(context, CLEAR_SILENCE_TIMER);
  changeRole(context, withExtras(leader, { catchUp: { ...catchUp, isLevel: true } }));
  return true;
}

/** Resets matchIndex so that every server must reply again: a learner that was up to date may have crashed since. */
function beginCatchUp(context: StepContext, leader: Leader, servers: readonly ServerId[], options: Options): void {
  const members = membersOf(context.server, options);
  const nonMembers = servers.filter((server) => !members.includes(server));
  const updatedLeader = withNewServers(leader, nonMembers, lastIndex(context.server.persistent.log));
  const { nextIndex, matchIndex, sentIndex, pending, extras } = updatedLeader;
  beginCatchUpRound(
    context,
    createLeaderRole(nextIndex, withServerValues(matchIndex, servers, 0), sentIndex, pending, extras),
    servers,
    1,
  );
  for (const server of servers) sendAppendEntries(context, context.server.volatile.role as Leader, server, options);
}

function beginCatchUpRound(context: StepContext, leader: Leader, servers: readonly ServerId[], round: number): void {
  // The round ends when every new server has the log up to this index.
  const upTo = lastIndex(context.server.persistent.log);
  addReport(context, rejectedReport('MC-7', { round, upTo }));
  emitEffect(context, SET_SILENCE_TIMER);
  const catchUp = { servers, round, upTo, isSlow: false, ...measureRound(leader, { servers, upTo }), isLevel: false };
  changeRole(context, withExtras(leader, { catchUp }));
}

/**
 * The round's timer has expired, so the round is slow. The change is aborted if none of the servers that the round is
 * waiting for has made progress. Progress by a server that has finished the round doesn't count, because it would
 * hide that another server is down.
 */
export function handleCatchUpTimeout(context: StepContext, leader: Leader, { rules }: Options): void {
  const { catchUp } = leaderExtrasOf(leader);
  if (catchUp === null || catchUp.isLevel) return;
  const measurement = measureRound(leader, catchUp);
  const extendsRound = (server: ServerId): boolean =>
    measurement.progress[server] !== catchUp.progress[server] && rules.extendsRound(catchUp.lagging.includes(server));
  if (measurement.lagging.length > 0 && !catchUp.servers.some(extendsRound)) {
    abortChanges(context, leader, catchUp);
    return;
  }
  emitEffect(context, SET_SILENCE_TIMER);
  changeRole(context, withExtras(leader, { catchUp: { ...catchUp, isSlow: true, ...measurement } }));
}

/** MC-7: aborts this change and all queued ones, so that no server is removed when its replacement failed (MC-14). */
function abortChanges(context: StepContext, leader: Leader, { round }: CatchUp): void {
  addReport(context, rejectedReport('MC-7', { round, givenUp: 1 }));
  changeRole(context, withExtras(leader, { changes: [], catchUp: null }));
}

type Round = Pick<CatchUp, 'servers' | 'upTo'>;

const measureRound = (leader: Leader, round: Round): Pick<CatchUp, 'progress' | 'lagging'> => ({
  progress: progressOf(leader, round.servers),
  lagging: laggingServers(leader, round),
});

/** The new servers that have not finished the current round. */
export const laggingServers = ({ matchIndex }: Leader, { servers, upTo }: Round): readonly ServerId[] =>
  servers.filter((server) => matchIndex[server]! < upTo);

/**
 * By server id, a number that changes whenever the server makes progress: when it acknowledges an entry or a snapshot
 * chunk, or, before its first acknowledgment, when the leader decrements its nextIndex.
 */
function progressOf(leader: Leader, servers: readonly ServerId[]): readonly number[] {
  const progress = perServerArray(servers, 0);
  for (const server of servers) {
    const offset = snapshotInFlightTo(leaderExtrasOf(leader), server)?.offset ?? 0;
    progress[server] = offset + (leader.matchIndex[server]! || -leader.nextIndex[server]!);
  }
  return progress;
}

/**
 * Resets the leader's progress for new servers. A former member may have lost its data since it was removed (PS-6).
 */
export function withNewServers(leader: Leader, newServers: readonly ServerId[], lastLogIndex: Index): Leader {
  if (newServers.length === 0) return leader;
  const { nextIndex, matchIndex, sentIndex, pending } = leader;
  const extras = leaderExtrasOf(leader);
  const updatedLeader = createLeaderRole(
    withServerValues(nextIndex, newServers, lastLogIndex + 1),
    withServerValues(matchIndex, newServers, 0),
    withServerValues(sentIndex, newServers, lastLogIndex),
    pending,
    extras,
  );
  return withExtras(updatedLeader, { sending: extras.sending.filter(({ to }) => !newServers.includes(to)) });
}

/** The rule that delays a membership change while new servers are behind. */
export type CatchUpBlocker = 'MC-7';

/** Null if no new server is still catching up with this leader. */
export function catchUpBlockerOf(leader: Leader): CatchUpBlocker | null {
  const { catchUp } = leaderExtrasOf(leader);
  return catchUp !== null && !catchUp.isLevel ? 'MC-7' : null;
}

/** Whether a report says that a catch-up round began, succeeded or was aborted. */
export const isCatchUpStep = ({ rule }: Fired): boolean => rule === 'MC-7';
