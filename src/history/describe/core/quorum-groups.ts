/** Who had to agree in an event: by the members that the server went by just then (MC-2), and group by group (JC-1). */
import { configurationOf, isVoterIn, majorityOf } from '../../../raft/core/configuration.ts';
import type { Facts } from '../../../raft/core/reports.ts';
import type { Index, ServerId } from '../../../raft/core/types.ts';
import { type ServerTransition, configurationUsedFor } from '../../../sim/analysis/quorum-decisions.ts';
import { memberStatusIn } from '../../../sim/analysis/configuration.ts';

export interface QuorumGroup {
  /** While old and new members must both agree: which of them were short, or else the new ones. */
  readonly group?: 'old' | 'new';
  /** Those whose agreement counted. */
  readonly counted: readonly ServerId[];
  /** How many belong to the group, and how many of them must agree. */
  readonly of: number;
  readonly needed: number;
}

/** The votes, responses or copies that a server counted in an event. */
export interface QuorumTally {
  /** By server id. */
  readonly slots: readonly number[];
  /** A slot counts if it holds at least this number. */
  readonly least: number;
  /** The entry whose copies were counted; 0 for votes and responses. */
  readonly index: Index;
}

/** The group that a report speaks of: `outgoing` is there while there are two. */
export function quorumGroupOf(event: ServerTransition, { outgoing }: Facts, index: Index = 0): QuorumGroup {
  const { rules } = event.options;
  const groups = rules.groups(configurationUsedFor(event, index));
  // Where changes count once applied, old and new members may decide from the middle of an event on. With MC-4 off
  // their time together may begin and end within it.
  const members =
    groups[outgoing ?? 0] ?? rules.groups(configurationOf(event.after!, event.options))[outgoing!] ?? groups[0]!;
  const found = {
    counted: rules.counted(members, event.before!.id),
    of: members.length,
    needed: rules.quorum(members),
  };
  return outgoing === undefined ? found : { ...found, group: outgoing === 1 ? 'old' : 'new' };
}

/** What is told of a group beside the numbers. */
export const groupField = ({ group }: QuorumGroup): Pick<QuorumGroup, 'group'> =>
  group === undefined ? {} : { group };

/** LN-1, MC-8: why the copy of a server counts for nothing; nothing where it does count. */
export function nonVoterField(
  event: ServerTransition,
  server: ServerId,
  index: Index,
): { readonly as?: 'learner' | 'none' } {
  const configuration = configurationUsedFor(event, index);
  if (isVoterIn(configuration, server)) return {};
  return { as: memberStatusIn(configuration, server) === 'learner' ? 'learner' : 'none' };
}

/** The facts where too few of a group agreed, and that was taken for enough; `name`: what was counted. */
export function lacksMajority(
  event: ServerTransition,
  reported: Facts,
  name: string,
  index: Index = 0,
): Facts | undefined {
  const { of } = quorumGroupOf(event, reported, index);
  const agreed = reported[name] ?? 0;
  return agreed < majorityOf({ length: of }) ? { [name]: agreed, of } : undefined;
}
