/**
 * Counts progress toward a quorum, for both the page and the explanations. A quorum is a majority of the voters in the
 * server's configuration (EL-3, CM-1), or of both C_old and C_new during joint consensus (JC-1). A disabled rule can
 * change this.
 */
import { type QuorumCount, countQuorum } from '../../raft/core/quorum.ts';
import type { Rules } from '../../raft/core/rules.ts';
import type { Configuration, ServerId } from '../../raft/core/types.ts';

/** In joint consensus, the counts are for the group without a majority, if any. */
export interface QuorumStatus {
  readonly agreedCount: number;
  readonly needed: number;
  readonly voterCount: number;
  /** Whether the counts are for C_old or C_new; absent outside joint consensus. */
  readonly group?: 'old' | 'new';
}

/** `self` is the server that is counting votes or replicas. */
export function quorumStatusOf(
  rules: Rules,
  configuration: Configuration,
  self: ServerId,
  agreed: readonly ServerId[],
): QuorumStatus {
  const agreementById: number[] = [];
  for (const id of agreed) agreementById[id] = 1;
  // The groups that each need their own majority: two during joint consensus, and otherwise one.
  const groups = rules.groups(configuration);
  // A server counts if its value is at least 1. Group 0 is C_new, and group 1 is C_old.
  const count: QuorumCount = countQuorum(agreementById, 1, groups, self, rules);
  const status = { agreedCount: count.agreedCount, needed: count.needed, voterCount: groups[count.groupIndex]!.length };
  return groups.length === 1 ? status : { ...status, group: count.groupIndex === 1 ? 'old' : 'new' };
}
