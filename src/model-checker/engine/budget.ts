/**
 * How many actions of each kind a run has left. This is part of the state, because the remaining actions affect what
 * can be reached.
 */
import type { BudgetKind, EnabledAction } from './actions.ts';
import type { RaftModel } from './types.ts';

export interface ActionBudget extends Readonly<Record<BudgetKind, number>> {
  /** The number of servers that exist so far. */
  readonly servers: number;
}

export function initialBudget({ bounds, nodes, newServers = 0 }: RaftModel<unknown>): ActionBudget {
  const { writes = Infinity, crashes = Infinity, snapshots = 0, changes = 0, transfers = 0, reads = 0 } = bounds;
  return { writes, crashes, snapshots, changes, transfers, reads, servers: nodes.length - newServers };
}

/**
 * Returns the budget after the action, or null if the action is not allowed. New servers must take the next ids,
 * without gaps.
 */
export function spendBudget(budget: ActionBudget, { choice, cost }: EnabledAction): ActionBudget | null {
  if (cost === null) return budget;
  const addedServers = choice.do === 'changeMembers' ? choice.voters.filter((id) => id > budget.servers) : [];
  const serverCount = budget.servers + addedServers.length;
  if (budget[cost] === 0 || addedServers.some((id) => id > serverCount)) return null;
  return { ...budget, [cost]: budget[cost] - 1, servers: serverCount };
}

/** Returns a cache key. Actions with the same key have the same effect on any budget. */
export const costKey = ({ choice, cost }: EnabledAction): string =>
  choice.do === 'changeMembers' ? choice.voters.join() : (cost ?? '');
