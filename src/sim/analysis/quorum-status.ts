/**
 * Whether enough servers agree to decide something, judged here for the page and for explanations alike: a majority of the
 * members that a server goes by (EL-3, CM-1), of the old and of the new ones while they change (JC-1), by the rules in force.
 */
import { type QuorumCount, countQuorum } from '../../raft/core/quorum.ts';
import type { Rules } from '../../raft/core/rules.ts';
import type { Configuration, ServerId } from '../../raft/core/types.ts';

/** Of the group that is short, if one is: how many have agreed, how many must, how many there are. */
export interface QuorumStatus {
  readonly agreed: number;
  readonly needed: number;
  readonly of: number;
  /** Which group; absent while there is but one. */
  readonly group?: 'old' | 'new';
}

/** `self`: the server that counts. */
export function quorumStatusOf(
  rules: Rules,
  members: Configuration,
  self: ServerId,
  agreed: readonly ServerId[],
): QuorumStatus {
  const slots: number[] = [];
  for (const id of agreed) slots[id] = 1;
  const groups = rules.groups(members);
  const count: QuorumCount = countQuorum(slots, 1, groups, self, rules);
  const found = { agreed: count.agreed, needed: count.needed, of: groups[count.group]!.length };
  return groups.length === 1 ? found : { ...found, group: count.group === 1 ? 'old' : 'new' };
}
