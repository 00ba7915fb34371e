/**
 * Cluster configurations: which servers are members (§6, diss. §4). During joint consensus, `outgoing` is C_old and
 * `voters` is C_new. A log's `base` is its snapshot, or else index 0.
 */
import { configurationEntryUpTo, type Entry, type Log, lastConfigurationEntry } from './log.ts';
import type { Configuration, Index, Options, Server, ServerId } from './types.ts';

const NO_SERVERS: readonly ServerId[] = [];

/** Returns the voters of the initial configuration in ascending order. That configuration is not stored in the log. */
export const votersOf = (options: Options): readonly ServerId[] => options.voters;

/** Whether a configuration takes effect when its entry is applied, as in etcd, instead of when it is appended. */
export const takesEffectAtApply = (options: Options): boolean => options.configurationAtApply === true;

/**
 * Returns the configuration that a server uses: the latest one in its log, committed or not (rule MC-2). If
 * configurations take effect when they are applied, it is the latest one that the server has applied.
 */
export function configurationOf(server: Server, options: Options): Configuration {
  return configurationFrom(activeConfigurationEntry(server, options), server.persistent.log, options);
}

/**
 * Returns the index of the configuration entry in use: 0 for the initial one, or lastIncludedIndex for a snapshot's.
 */
export const activeConfigurationIndex = (server: Server, options: Options): Index =>
  (activeConfigurationEntry(server, options) ?? server.persistent.log.base).index;

function activeConfigurationEntry({ persistent: { log }, volatile }: Server, options: Options): Entry | null {
  return takesEffectAtApply(options) ? configurationEntryUpTo(log, volatile.lastApplied) : lastConfigurationEntry(log);
}

/** Returns the index of the latest configuration entry, even if it is not in effect yet. */
export const latestConfigurationIndex = (log: Log): Index => (lastConfigurationEntry(log) ?? log.base).index;

export const latestConfiguration = (log: Log, options: Options): Configuration =>
  configurationFrom(lastConfigurationEntry(log), log, options);

/**
 * Returns the configuration as of `index`, which a snapshot must record (rule SN-1). A new server can have entries that
 * precede every configuration entry. Those entries belong to the initial configuration.
 */
export function configurationAt(log: Log, index: Index, options: Options): Configuration {
  const configuration = configurationFrom(configurationEntryUpTo(log, index), log, options);
  return configuration.voters.length === 0 ? initialConfiguration(options) : configuration;
}

function configurationFrom(configurationEntry: Entry | null, { base }: Log, options: Options): Configuration {
  if (configurationEntry?.payload.kind === 'configuration') return configurationEntry.payload.configuration;
  return base.lastConfig ?? initialConfiguration(options);
}

const initialConfiguration = (options: Options): Configuration => ({
  voters: votersOf(options),
  outgoing: NO_SERVERS,
  learners: NO_SERVERS,
});

/** Returns the voters of both C_old and C_new, which all take part during joint consensus (rule JC-3). */
export const allVotersIn = ({ voters, outgoing }: Configuration): readonly ServerId[] => union(voters, outgoing);

/** Returns all voters and learners. */
export const membersIn = (configuration: Configuration): readonly ServerId[] =>
  union(allVotersIn(configuration), configuration.learners);

/** Whether a server's vote and replica count toward a majority. */
export const isVoterIn = ({ voters, outgoing }: Configuration, id: ServerId): boolean =>
  voters.includes(id) || outgoing.includes(id);

export const votersAmong = (configuration: Configuration, servers: readonly ServerId[]): readonly ServerId[] =>
  servers.filter((id) => isVoterIn(configuration, id));

/** Returns the number of servers that are in exactly one of the two lists. */
export const countDifferences = (a: readonly ServerId[], b: readonly ServerId[]): number =>
  2 * union(a, b).length - a.length - b.length;

/** Whether this is C_old,new, the configuration of joint consensus. */
export const isJoint = ({ outgoing }: Configuration): boolean => outgoing.length > 0;

/** Returns C_new: the configuration without the outgoing voters. */
export const finalConfiguration = ({ voters, learners }: Configuration): Configuration => ({
  voters,
  outgoing: NO_SERVERS,
  learners,
});

/** Merges two lists in ascending order without duplicates. In the common case that `b` adds nothing, returns `a`. */
export function union(a: readonly ServerId[], b: readonly ServerId[]): readonly ServerId[] {
  if (b.length === 0 || b === a) return a;
  return [...new Set([...a, ...b])].sort((left, right) => left - right);
}
