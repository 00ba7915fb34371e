/**
 * Counts progress toward a quorum, for both the page and the explanations. A quorum is a majority of the voters in the
 * server's configuration (EL-3, CM-1), or of both C_old and C_new during joint consensus (JC-1). A broken rule can
 * change this.
 */
import { type QuorumCount, countQuorum } from '../../raft/core/quorum.ts';
import type { Rules } from '../../raft/core/rules.ts';
import type { Configuration, ServerId } from '../../raft/core/types.ts';

/**
 * `agreed` out of `of` voters have agreed, and `needed` must. In joint consensus, this is the group without a majority,
 * if any.
 */
export interface QuorumStatus {
  readonly agreed: number;
  readonly needed: number;
  readonly of: number;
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
  const groups = rules.groups(configuration);
  // A server counts if its value is at least 1. Group 0 is C_new, and group 1 is C_old.
  const count: QuorumCount = countQuorum(agreementById, 1, groups, self, rules);
  const status = { agreed: count.agreed, needed: count.needed, of: groups[count.group]!.length };
  return groups.length === 1 ? status : { ...status, group: count.group === 1 ? 'old' : 'new' };
}
