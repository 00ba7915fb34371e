/**
 * Numbered heartbeat rounds (diss. §6.4). If a majority acknowledges a round, no newer leader had been elected when
 * that round began. ReadIndex needs a new round after a read arrives, and a lease trusts the last round for a limited
 * time.
 */
import { configurationOf } from '../core/configuration.ts';
import { actedReport, actedReportWithFacts, type Fired } from '../core/reports.ts';
import { type QuorumCount, countQuorum, hasQuorum } from '../core/quorum.ts';
import { extrasIn, withExtras, withSlots } from '../core/state.ts';
import { changeRole, report, type Turn, turnOf } from '../core/turn.ts';
import type { Leader, Options, Rounds, Server, ServerId } from '../core/types.ts';

const LEASE_GIVEN_UP = actedReport('LT-5');
const NO_ROUNDS: Rounds = { round: 0, answered: [], renewals: [], leaseUntil: 0 };

export function roundsOf({ volatile: { role } }: Server): Rounds {
  return (role.name === 'leader' ? extrasIn(role).rounds : undefined) ?? NO_ROUNDS;
}

/** LL-2: whether leaders hold leases. */
export const usesLeases = ({ leases, stickiness, rules }: Options): boolean =>
  leases === true && rules.mayLease(stickiness === true);

/**
 * Starts a new round, which every later AppendEntries carries. LL-1: the round's lease is measured from now, because a
 * follower's leader stickiness starts when the heartbeat arrives, and its reply can take arbitrarily long.
 */
export function beginRound(turn: Turn, options: Options): void {
  const { clock, server } = turn;
  const oldRounds = roundsOf(server);
  const round = oldRounds.round + 1;
  changeRounds(turn, { round });
  if (clock !== undefined && usesLeases(options) && !hasSentTimeoutNow(server)) {
    const unexpiredRenewals = oldRounds.renewals.filter(({ until }) => until > clock.now);
    changeRounds(turn, { renewals: [...unexpiredRenewals, { round, until: clock.now + clock.leaseDuration }] });
  }
  recordRoundResponse(turn, server.id, round, options);
}

/** A rejection for a log mismatch also counts, because the follower has accepted the leader's term. */
export function recordRoundResponse(turn: Turn, from: ServerId, round: number, options: Options): void {
  const { answered: lastRoundByServer, renewals } = roundsOf(turn.server);
  if (round <= (lastRoundByServer[from] ?? 0)) return;
  changeRounds(turn, { answered: withSlots(lastRoundByServer, [from], round) });
  const renewal = renewals.findLast((pending) => hasQuorum(countRound(turn.server, pending.round, options)));
  if (renewal === undefined) return;
  report(turn, actedReportWithFacts('LL-1', { round: renewal.round, leaseUntil: renewal.until }));
  changeRounds(turn, {
    leaseUntil: renewal.until,
    renewals: renewals.filter((pending) => pending.round > renewal.round),
  });
}

/** Counts the servers that have acknowledged this round or a later one. */
export function countRound(server: Server, round: number, options: Options): QuorumCount {
  const { rules } = options;
  return countQuorum(
    roundsOf(server).answered,
    round,
    rules.groups(configurationOf(server, options)),
    server.id,
    rules,
  );
}

/**
 * LT-5: gives up the lease, because leader stickiness does not block the transfer target. TimeoutNow can arrive long
 * after the transfer was aborted, so the leader has no lease for the rest of its term. This is recorded even with
 * leases off, because they can be turned on later.
 */
export function giveUpLease(turn: Turn, leader: Leader, options: Options): void {
  if (hasSentTimeoutNow(turn.server)) return;
  changeRole(turn, withExtras(leader, { hasHandedOver: true }));
  if (options.leases === true) report(turn, LEASE_GIVEN_UP);
  if (extrasIn(leader).rounds !== undefined) changeRounds(turn, { renewals: [], leaseUntil: 0 });
}

/** Returns the server without its lease and its pending renewals, or unchanged if they have all expired. */
export function withoutLease(server: Server, now: number): Server {
  const { leaseUntil, renewals } = roundsOf(server);
  if (leaseUntil <= now && renewals.every(({ until }) => until <= now)) return server;
  const turn = turnOf(server, undefined);
  changeRounds(turn, { renewals: [], leaseUntil: 0 });
  return turn.server;
}

export const hasSentTimeoutNow = ({ volatile: { role } }: Server): boolean =>
  role.name === 'leader' && extrasIn(role).hasHandedOver === true;

function changeRounds(turn: Turn, changes: Partial<Rounds>): void {
  const { role } = turn.server.volatile;
  if (role.name === 'leader') changeRole(turn, withExtras(role, { rounds: { ...roundsOf(turn.server), ...changes } }));
}

/** Whether a report says that a leader acquired or renewed its lease. */
export const isLeaseRenewal = ({ rule, verdict }: Fired): boolean => rule === 'LL-1' && verdict === 'acted';
