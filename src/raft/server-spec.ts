/** Builds a server in any state from a short description, for use in programs, exercises and tests. */
import { union } from './core/configuration.ts';
import { membersOf } from './core/replication-targets.ts';
import { append, emptyLog, lastIndex, type Log } from './core/log.ts';
import { bootServer } from './persistence/recovery.ts';
import {
  createCandidateRole,
  createFollowerRole,
  createLeaderRole,
  createPersistentState,
  createPreCandidateRole,
  createServerState,
  perServerArray,
} from './core/state.ts';
import {
  type Configuration,
  type Index,
  NOBODY,
  type Options,
  type Role,
  type RoleName,
  type Server,
  type ServerId,
  type Term,
  Vote,
  NO_INDEX,
} from './core/types.ts';

/** A configuration in which `outgoing` and `learners` default to empty lists. */
export type ConfigurationSpec = Pick<Configuration, 'voters'> & Partial<Configuration>;

/**
 * The state of Figure 2. Omitted fields have their first-boot values. The persistent state counts as already on disk.
 */
export interface ServerSpec {
  readonly id: ServerId;
  /** The initial configuration. Defaults to `Options.voters`. Ignored if `log` is a `Log`, which has its own. */
  readonly members?: ConfigurationSpec;
  readonly currentTerm?: Term;
  readonly votedFor?: ServerId;
  /** The entries from index 1, each as a term or a configuration entry. Can also be an existing `Log`. */
  readonly log?: readonly (Term | ConfigurationEntrySpec)[] | Log;
  readonly commitIndex?: Index;
  /** Defaults to `commitIndex`. */
  readonly lastApplied?: Index;
  readonly leaderId?: ServerId;
  readonly role?: RoleName;
  /**
   * For a follower: whether it has heard from the leader within the minimum election timeout.
   * The pre-vote conditions (rule PV-2) and leader stickiness (rule CQ-3) depend on it.
   */
  readonly hearsLeader?: boolean;
  /** For a candidate or pre-candidate: the servers that have granted their votes. Defaults to only itself. */
  readonly votes?: readonly ServerId[];
  /** For a leader, by server id. Defaults to matchIndex + 1, or to the last log index + 1 if matchIndex is 0. */
  readonly nextIndex?: Readonly<Record<ServerId, Index>>;
  /** For a leader, by server id. Defaults to 0 for followers and to the last log index for the leader itself. */
  readonly matchIndex?: Readonly<Record<ServerId, Index>>;
}

/** A configuration entry in a log. */
export interface ConfigurationEntrySpec extends ConfigurationSpec {
  readonly term: Term;
}

/**
 * `options` supplies the other servers. The spec is not validated, so it can describe states that Raft never reaches.
 */
export function serverFromSpec(spec: ServerSpec, options: Options): Server {
  const { id, currentTerm = 0, votedFor = NOBODY, log = [], leaderId = NOBODY } = spec;
  const serverLog = 'base' in log ? log : logFromSpec(log, spec.members);
  const { commitIndex = serverLog.base.index } = spec;
  const bootedServer = bootServer(id, createPersistentState(currentTerm, votedFor, serverLog));
  const members = union(membersOf(bootedServer, options), [id]);
  const volatile = {
    ...bootedServer.volatile,
    commitIndex,
    lastApplied: spec.lastApplied ?? commitIndex,
    leaderId,
    role: roleFromSpec(spec, lastIndex(serverLog), members),
  };
  return createServerState(id, bootedServer.persistent, volatile);
}

function roleFromSpec(spec: ServerSpec, lastLogIndex: Index, members: readonly ServerId[]): Role {
  const { id, role, hearsLeader = false, votes = [id], nextIndex = {}, matchIndex = {} } = spec;
  const serverIds = perServerArray(members, NOBODY).map((_, server) => server);
  const voteByServer = serverIds.map((voter) => (votes.includes(voter) ? Vote.granted : Vote.none));
  if (role === 'candidate') return createCandidateRole(voteByServer);
  if (role === 'preCandidate') return createPreCandidateRole(voteByServer);
  const partialSnapshot = null;
  if (role !== 'leader') return createFollowerRole(hearsLeader, partialSnapshot);
  const matchIndexByServer = serverIds.map((server) => matchIndex[server] ?? (server === id ? lastLogIndex : NO_INDEX));
  const nextIndexByServer = matchIndexByServer.map(
    (match, server) => nextIndex[server] ?? (match === NO_INDEX ? lastLogIndex : match) + 1,
  );
  const sentIndex = perServerArray(members, lastLogIndex);
  const pendingRequests = [] as const;
  return createLeaderRole({ nextIndex: nextIndexByServer, matchIndex: matchIndexByServer, sentIndex }, pendingRequests);
}

/** Builds a log whose commands depend only on index and term, so that separately built logs satisfy Log Matching. */
export function logFromSpec(entries: readonly (Term | ConfigurationEntrySpec)[], members?: ConfigurationSpec): Log {
  return entries.reduce<Log>(
    (log, entry, i) => {
      if (typeof entry !== 'number') {
        return append(log, entry.term, { kind: 'configuration', configuration: configurationFromSpec(entry) });
      }
      return append(log, entry, { kind: 'command', command: { name: `${i + 1}:${entry}` } });
    },
    emptyLog(members && configurationFromSpec(members)),
  );
}

/** `union` with an empty list sorts the ids and removes duplicates. */
export const configurationFromSpec = ({ voters, outgoing = [], learners = [] }: ConfigurationSpec): Configuration => ({
  voters: union([], voters),
  outgoing: union([], outgoing),
  learners: union([], learners),
});
