/**
 * Numbered heartbeat rounds (diss. §6.4). If a majority acknowledges a round, no newer leader had been elected when
 * that round began. ReadIndex needs a new round after a read arrives, and a lease trusts the last round for a limited
 * time.
 */
import { configurationOf } from '../core/configuration.ts';
import { actedReport, actedReportWithFacts, type Fired } from '../core/reports.ts';
import { type QuorumCount, countQuorum, hasQuorum } from '../core/quorum.ts';
import { leaderExtrasOf, withExtras, withServerValues } from '../core/state.ts';
import { changeRole, addReport, type StepContext, createStepContext } from '../core/step-context.ts';
import type { Leader, Options, Rounds, Server, ServerId } from '../core/types.ts';

const LEASE_GIVEN_UP = actedReport('LT-5');
// `answered` has the last round that each server acknowledged. `renewals` are the lease extensions that take effect
// once a majority acknowledges their rounds.
const NO_ROUNDS: Rounds = { round: 0, answered: [], renewals: [], leaseUntil: 0 };

export function heartbeatRoundsOf({ volatile: { role } }: Server): Rounds {
  return (role.name === 'leader' ? leaderExtrasOf(role).rounds : undefined) ?? NO_ROUNDS;
}

/** LL-2: whether leaders hold leases. */
export const usesLeases = ({ leases, stickiness, rules }: Options): boolean =>
  leases === true && rules.mayLease(stickiness === true);

/**
 * Starts a new round, which every later AppendEntries carries. LL-1: the round's lease is measured from now, because a
 * follower's leader stickiness starts when the heartbeat arrives, and its reply can take arbitrarily long.
 */
export function beginHeartbeatRound(context: StepContext, options: Options): void {
  const { clock, server } = context;
  const oldRounds = heartbeatRoundsOf(server);
  const round = oldRounds.round + 1;
  changeRounds(context, { round });
  if (clock !== undefined && usesLeases(options) && !hasSentTimeoutNow(server)) {
    const unexpiredRenewals = oldRounds.renewals.filter(({ until }) => until > clock.now);
    changeRounds(context, { renewals: [...unexpiredRenewals, { round, until: clock.now + clock.leaseDuration }] });
  }
  recordRoundResponse(context, server.id, round, options);
}

/** A rejection for a log mismatch also counts, because the follower has accepted the leader's term. */
export function recordRoundResponse(context: StepContext, from: ServerId, round: number, options: Options): void {
  const { answered: lastRoundByServer, renewals } = heartbeatRoundsOf(context.server);
  if (round <= (lastRoundByServer[from] ?? 0)) return;
  changeRounds(context, { answered: withServerValues(lastRoundByServer, [from], round) });
  const renewal = renewals.findLast((pending) => hasQuorum(countRoundAcks(context.server, pending.round, options)));
  if (renewal === undefined) return;
  addReport(context, actedReportWithFacts('LL-1', { round: renewal.round, leaseUntil: renewal.until }));
  changeRounds(context, {
    leaseUntil: renewal.until,
    renewals: renewals.filter((pending) => pending.round > renewal.round),
  });
}

/** Counts the servers that have acknowledged this round or a later one. */
export function countRoundAcks(server: Server, round: number, options: Options): QuorumCount {
  const { rules } = options;
  return countQuorum(
    heartbeatRoundsOf(server).answered,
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
export function giveUpLease(context: StepContext, leader: Leader, options: Options): void {
  if (hasSentTimeoutNow(context.server)) return;
  // `hasHandedOver` records that the leader has sent TimeoutNow.
  changeRole(context, withExtras(leader, { hasHandedOver: true }));
  if (options.leases === true) addReport(context, LEASE_GIVEN_UP);
  if (leaderExtrasOf(leader).rounds !== undefined) changeRounds(context, { renewals: [], leaseUntil: 0 });
}

/** Returns the server without its lease and its pending renewals, or unchanged if they have all expired. */
export function withoutLease(server: Server, now: number): Server {
  const { leaseUntil, renewals } = heartbeatRoundsOf(server);
  if (leaseUntil <= now && renewals.every(({ until }) => until <= now)) return server;
  const context = createStepContext(server, undefined);
  changeRounds(context, { renewals: [], leaseUntil: 0 });
  return context.server;
}

export const hasSentTimeoutNow = ({ volatile: { role } }: Server): boolean =>
  role.name === 'leader' && leaderExtrasOf(role).hasHandedOver === true;

function changeRounds(context: StepContext, changes: Partial<Rounds>): void {
  const { role } = context.server.volatile;
  if (role.name === 'leader')
    changeRole(context, withExtras(role, { rounds: { ...heartbeatRoundsOf(context.server), ...changes } }));
}

/** Whether a report says that a leader acquired or renewed its lease. */
export const isLeaseRenewal = ({ rule, verdict }: Fired): boolean => rule === 'LL-1' && verdict === 'acted';
