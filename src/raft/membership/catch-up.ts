/** Future voters first come level with the log, in rounds (diss. §4.2.1): a voter that lacks most of it would hold all up. */
import { snapshotInFlightTo } from '../replication/snapshot-chunks.ts';
import { membersOf } from '../core/configuration.ts';
import { actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import { lastIndex } from '../core/log.ts';
import { sendAppendEntries } from '../replication/leader.ts';
import { extrasIn, leaderRoleOf, slotsFor, withExtras, withSlots } from '../core/state.ts';
import { SET_SILENCE_TIMER, CLEAR_SILENCE_TIMER } from '../core/timers.ts';
import { changeRole, emit, report, type Turn } from '../core/turn.ts';
import type { CatchUp, Index, Leader, Options, ServerId } from '../core/types.ts';

const MOST_ROUNDS = 10;

/** MC-7: whether these servers have caught up. If not, that begins or goes on. */
export function haveCaughtUp(turn: Turn, servers: readonly ServerId[], options: Options): boolean {
  const leader = turn.server.volatile.role as Leader;
  if (servers.length === 0 || !options.rules.mustCatchUp()) return true;
  const { catchUp } = extrasIn(leader);
  if (catchUp === null) {
    begin(turn, leader, servers, options);
    return false;
  }
  if (catchUp.isLevel) return true;
  if (laggingServers(leader, catchUp).length > 0) return false;
  if (catchUp.isSlow) {
    if (catchUp.round === MOST_ROUNDS) giveUp(turn, leader, catchUp);
    else beginRound(turn, leader, catchUp.servers, catchUp.round + 1);
    return false;
  }
  report(turn, actedReportWithFacts('MC-7', { round: catchUp.round, upTo: catchUp.upTo }));
  emit(turn, CLEAR_SILENCE_TIMER);
  changeRole(turn, withExtras(leader, { catchUp: { ...catchUp, isLevel: true } }));
  return true;
}

/** All of them are to answer now: a learner that was level when it was last heard of may be gone by now. */
function begin(turn: Turn, leader: Leader, servers: readonly ServerId[], options: Options): void {
  const members = membersOf(turn.server, options);
  const strangers = servers.filter((server) => !members.includes(server));
  const known = withNewServers(leader, strangers, lastIndex(turn.server.persistent.log));
  const { nextIndex, matchIndex, sentIndex, pending, extras } = known;
  beginRound(turn, leaderRoleOf(nextIndex, withSlots(matchIndex, servers, 0), sentIndex, pending, extras), servers, 1);
  for (const server of servers) sendAppendEntries(turn, turn.server.volatile.role as Leader, server, options);
}

function beginRound(turn: Turn, leader: Leader, servers: readonly ServerId[], round: number): void {
  const upTo = lastIndex(turn.server.persistent.log);
  report(turn, rejectedReport('MC-7', { round, upTo }));
  emit(turn, SET_SILENCE_TIMER);
  const catchUp = { servers, round, upTo, isSlow: false, ...measure(leader, { servers, upTo }), isLevel: false };
  changeRole(turn, withExtras(leader, { catchUp }));
}

/**
 * The round's timer has expired, so the round is slow. The change is aborted if none of the servers that the round is waiting
 * for has made progress. A server that has finished the round still acknowledges new entries, which must not hide a dead one.
 */
export function handleCatchUpTimeout(turn: Turn, leader: Leader, { rules }: Options): void {
  const { catchUp } = extrasIn(leader);
  if (catchUp === null || catchUp.isLevel) return;
  const now = measure(leader, catchUp);
  const extendsRound = (server: ServerId): boolean =>
    now.progress[server] !== catchUp.progress[server] && rules.extendsRound(catchUp.lagging.includes(server));
  if (now.lagging.length > 0 && !catchUp.servers.some(extendsRound)) {
    giveUp(turn, leader, catchUp);
    return;
  }
  emit(turn, SET_SILENCE_TIMER);
  changeRole(turn, withExtras(leader, { catchUp: { ...catchUp, isSlow: true, ...now } }));
}

/** MC-7: nothing comes of this change, nor of those that were to follow: nobody is removed because another was to come (MC-14). */
function giveUp(turn: Turn, leader: Leader, { round }: CatchUp): void {
  report(turn, rejectedReport('MC-7', { round, givenUp: 1 }));
  changeRole(turn, withExtras(leader, { changes: [], catchUp: null }));
}

type Round = Pick<CatchUp, 'servers' | 'upTo'>;

const measure = (leader: Leader, round: Round): Pick<CatchUp, 'progress' | 'lagging'> => ({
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
  const progress = slotsFor(servers, 0);
  for (const server of servers) {
    const offset = snapshotInFlightTo(extrasIn(leader), server)?.offset ?? 0;
    progress[server] = offset + (leader.matchIndex[server]! || -leader.nextIndex[server]!);
  }
  return progress;
}

/** What a leader knew of one that was a member before says nothing of its disk now (PS-6). */
export function withNewServers(leader: Leader, newcomers: readonly ServerId[], last: Index): Leader {
  if (newcomers.length === 0) return leader;
  const { nextIndex, matchIndex, sentIndex, pending } = leader;
  const extras = extrasIn(leader);
  const known = leaderRoleOf(
    withSlots(nextIndex, newcomers, last + 1),
    withSlots(matchIndex, newcomers, 0),
    withSlots(sentIndex, newcomers, last),
    pending,
    extras,
  );
  return withExtras(known, { sending: extras.sending.filter(({ to }) => !newcomers.includes(to)) });
}

/** The rule that delays a membership change while new servers are behind. */
export type CatchUpBlocker = 'MC-7';

/** Null if no new server is still catching up with this leader. */
export function catchUpBlockerOf(leader: Leader): CatchUpBlocker | null {
  const { catchUp } = extrasIn(leader);
  return catchUp !== null && !catchUp.isLevel ? 'MC-7' : null;
}

/** Whether a report says that a round of catching up began, succeeded or was aborted. */
export const isCatchUpStep = ({ rule }: Fired): boolean => rule === 'MC-7';
