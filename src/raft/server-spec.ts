/** A server in the middle of its life, as it is wanted: for programs of one's own, exercises, tests. */
import { membersOf, union } from './core/configuration.ts';
import { append, emptyLog, lastIndex, type Log } from './core/log.ts';
import { bootServer } from './persistence/recovery.ts';
import {
  candidateOf,
  followerOf,
  leaderRoleOf,
  persistentOf,
  preCandidateOf,
  serverOf,
  slotsFor,
  volatileOf,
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
} from './core/types.ts';

/** Who belongs to the cluster; a list that is not said is empty. */
export type ConfigurationSpec = Pick<Configuration, 'voters'> & Partial<Configuration>;

/** Figure 2's state; what is not said is as on a fresh server. All of it is on disk. */
export interface ServerSpec {
  readonly id: ServerId;
  /** Who the members are before the first entry; those of the options unless said. A log that is given whole says it itself. */
  readonly members?: ConfigurationSpec;
  readonly currentTerm?: Term;
  readonly votedFor?: ServerId;
  /** Its entries from index 1 on, each by its term, or by term and members; or a log, such as that of another server. */
  readonly log?: readonly (Term | ConfigurationEntrySpec)[] | Log;
  readonly commitIndex?: Index;
  /** As far as commitIndex unless said. */
  readonly lastApplied?: Index;
  readonly leaderId?: ServerId;
  readonly role?: RoleName;
  /** A follower's: it has heard from its leader within a minimum election timeout (PV-2, CQ-3). */
  readonly hearsLeader?: boolean;
  /** A candidate's or pre-candidate's: who has granted its vote; only itself unless said. */
  readonly votes?: readonly ServerId[];
  /** A leader's, by server: behind what matchIndex says, or behind its log where that says nothing. */
  readonly nextIndex?: Readonly<Record<ServerId, Index>>;
  /** A leader's, by server: 0, and its whole log at itself, unless said. */
  readonly matchIndex?: Readonly<Record<ServerId, Index>>;
}

/** An entry that changes the members. */
export interface ConfigurationEntrySpec extends ConfigurationSpec {
  readonly term: Term;
}

/** `options` say who the other servers are. Nothing is checked: states that Raft never comes to can be given as well. */
export function serverFromSpec(given: ServerSpec, options: Options): Server {
  const { id, currentTerm = 0, votedFor = NOBODY, log = [], leaderId = NOBODY } = given;
  const held = 'base' in log ? log : logFromSpec(log, given.members);
  const { commitIndex = held.base.index } = given;
  const boot = bootServer(id, persistentOf(currentTerm, votedFor, held));
  const members = union(membersOf(boot, options), [id]);
  const volatile = volatileOf(
    commitIndex,
    given.lastApplied ?? commitIndex,
    leaderId,
    roleFromSpec(given, lastIndex(held), members),
    boot.volatile.writes,
  );
  return serverOf(id, boot.persistent, volatile);
}

function roleFromSpec(given: ServerSpec, last: Index, members: readonly ServerId[]): Role {
  const { id, role, hearsLeader = false, votes = [id], nextIndex = {}, matchIndex = {} } = given;
  const ballots = slotsFor(members, 0).map((none, voter) => (votes.includes(voter) ? 1 : none));
  if (role === 'candidate') return candidateOf(ballots);
  if (role === 'preCandidate') return preCandidateOf(ballots);
  if (role !== 'leader') return followerOf(hearsLeader, null);
  const match = slotsFor(members, 0).map((none, server) => matchIndex[server] ?? (server === id ? last : none));
  const next = match.map((held, server) => nextIndex[server] ?? (held === 0 ? last : held) + 1);
  return leaderRoleOf(next, match, slotsFor(members, last), []);
}

/** Entries of the same index and term are the same entry, in whichever log they stand. */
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

export const configurationFromSpec = ({ voters, outgoing = [], learners = [] }: ConfigurationSpec): Configuration => ({
  voters: union([], voters),
  outgoing: union([], outgoing),
  learners: union([], learners),
});
