/** Who belongs to the cluster, and which servers must agree (§6, diss. §4). */
import { configurationEntryUpTo, type Entry, type Log } from './log.ts';
import type { Rules } from './rules.ts';
import { extrasIn } from './state.ts';
import type { Configuration, Index, Leader, Options, Server, ServerId } from './types.ts';

const NONE: readonly ServerId[] = [];

/** The servers that a run begins with, in ascending order: its first configuration lies outside the log. */
export const votersOf = (options: Options): readonly ServerId[] => options.voters;

/** EL-3: a strict majority of the whole configuration, whoever is alive: 1, 2, 2, 3, 3 for 1 to 5 voters. */
export const majorityOf = (voters: { readonly length: number }): number => (voters.length >>> 1) + 1;

/**
 * MC-2: what a server goes by: the latest configuration in its log, committed or not. With `membersAtApply` the latest
 * that it has applied.
 */
export function configurationOf(server: Server, options: Options): Configuration {
  return saidBy(changeInForce(server, options), server.persistent.log, options);
}

/** The entry that says what a server goes by; 0 where it began so, a snapshot's last entry where that says it. */
export const activeConfigurationIndex = (server: Server, options: Options): Index =>
  (changeInForce(server, options) ?? server.persistent.log.base).index;

function changeInForce({ persistent: { log }, volatile }: Server, { membersAtApply }: Options): Entry | null {
  return membersAtApply === true ? configurationEntryUpTo(log, volatile.lastApplied) : (log.change ?? null);
}

/**
 * A fast path for the common case, called for every message: the server still uses the initial configuration and is a
 * voter in it. `false` only means that the caller has to look up the configuration.
 */
export function isInitialVoter({ id, persistent }: Server, { voters }: Options): boolean {
  const { change, base } = persistent.log;
  if (change || base.index !== 0 || voters[id - 1] !== id) return false;
  const { lastConfig } = base;
  return (
    lastConfig === undefined ||
    (lastConfig.voters === voters && lastConfig.outgoing.length + lastConfig.learners.length === 0)
  );
}

/** Where the latest configuration stands, whether or not it is in force. */
export const changeIndexOf = ({ change, base }: Log): Index => (change ?? base).index;

export const latestConfiguration = (log: Log, options: Options): Configuration =>
  saidBy(log.change ?? null, log, options);

/**
 * SN-1: the configuration as of an index of the log. A new server holds entries before it hears of any members: those
 * are from the time of the first ones.
 */
export function configurationAt(log: Log, index: Index, options: Options): Configuration {
  const configuration = saidBy(configurationEntryUpTo(log, index), log, options);
  return configuration.voters.length === 0 ? firstOf(options) : configuration;
}

function saidBy(change: Entry | null, { base }: Log, options: Options): Configuration {
  if (change?.payload.kind === 'configuration') return change.payload.configuration;
  return base.lastConfig ?? firstOf(options);
}

const firstOf = (options: Options): Configuration => ({ voters: votersOf(options), outgoing: NONE, learners: NONE });

/** JC-1: those that must agree, each by a majority of its own: the members, and while they change the old ones as well. */
export const quorumGroupsIn = ({ voters, outgoing }: Configuration): readonly (readonly ServerId[])[] =>
  outgoing.length === 0 ? [voters] : [voters, outgoing];

/** Whether enough agree to decide something, whatever rule is off. */
export const isMajority = (configuration: Configuration, agrees: (server: ServerId) => boolean): boolean =>
  quorumGroupsIn(configuration).every((group) => group.filter(agrees).length >= majorityOf(group));

/** JC-3: all whose agreement may matter: old and new members. */
export const allVotersIn = ({ voters, outgoing }: Configuration): readonly ServerId[] => union(voters, outgoing);

/** Voters and learners. */
export const membersIn = (configuration: Configuration): readonly ServerId[] =>
  union(allVotersIn(configuration), configuration.learners);

/** Whether a server's own vote and copy count. */
export const isVoterIn = ({ voters, outgoing }: Configuration, id: ServerId): boolean =>
  voters.includes(id) || outgoing.includes(id);

/** Those of `servers` whose agreement counts. */
export const votersAmong = (configuration: Configuration, servers: readonly ServerId[]): readonly ServerId[] =>
  servers.filter((id) => isVoterIn(configuration, id));

/** How many servers stand in one of the lists alone. */
export const countDifferences = (a: readonly ServerId[], b: readonly ServerId[]): number =>
  2 * union(a, b).length - a.length - b.length;

/** LR-3, LN-1: whom a leader sends entries: all members, and those that catch up before they become members (MC-7). */
export function receiversOf(server: Server, leader: Leader, options: Options): readonly ServerId[] {
  const members = isInitialVoter(server, options) ? votersOf(options) : membersOf(server, options);
  return union(members, extrasIn(leader).catchUp?.servers ?? NONE);
}

/** Voters and learners as a leader sees them. With `membersAtApply` those that come or go are members as well. */
export function membersOf(server: Server, options: Options): readonly ServerId[] {
  const latest = membersIn(latestConfiguration(server.persistent.log, options));
  return options.membersAtApply === true ? union(latest, membersIn(configurationOf(server, options))) : latest;
}

/** While old and new members must both agree. */
export const isJoint = ({ outgoing }: Configuration): boolean => outgoing.length > 0;

/**
 * What follows `now` on the way to `wanted`. MC-1: that itself, where no more than one voter comes or goes. JC-1: else old
 * and new members decide together first, JC-2: and then the new ones alone.
 */
export function nextConfiguration(now: Configuration, wanted: Configuration, rules: Rules): Configuration {
  if (isJoint(now)) return finalConfiguration(now);
  return rules.needsBoth(now.voters, wanted.voters) ? { ...wanted, outgoing: now.voters } : wanted;
}

/** The new members alone. */
export const finalConfiguration = ({ voters, learners }: Configuration): Configuration => ({
  voters,
  outgoing: NONE,
  learners,
});

/** Each server once, in ascending order. Mostly the second list is empty, and the first one is the answer as it is. */
export function union(a: readonly ServerId[], b: readonly ServerId[]): readonly ServerId[] {
  if (b.length === 0) return a;
  return [...new Set([...a, ...b])].sort((one, other) => one - other);
}
