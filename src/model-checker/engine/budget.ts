/** What a run may still do. It is a part of the state: the same cluster has more futures with a crash to spare. */
import type { BudgetKind, EnabledAction } from './actions.ts';
import type { RaftModel } from './types.ts';

export interface ActionBudget extends Readonly<Record<BudgetKind, number>> {
  /** How many servers exist. */
  readonly servers: number;
}

export function initialBudget({ bounds, nodes, newServers = 0 }: RaftModel<unknown>): ActionBudget {
  const { writes = Infinity, crashes = Infinity, snapshots = 0, changes = 0, transfers = 0, reads = 0 } = bounds;
  return { writes, crashes, snapshots, changes, transfers, reads, servers: nodes.length - newServers };
}

/** What is left after an act; null where it is one too many. New servers take the next numbers, without a gap. */
export function spendBudget(budget: ActionBudget, { choice, cost }: EnabledAction): ActionBudget | null {
  if (cost === null) return budget;
  const added = choice.do === 'changeMembers' ? choice.voters.filter((id) => id > budget.servers) : [];
  const servers = budget.servers + added.length;
  if (budget[cost] === 0 || added.some((id) => id > servers)) return null;
  return { ...budget, [cost]: budget[cost] - 1, servers };
}

/** Acts of one price do the same to every budget. */
export const costKey = ({ choice, cost }: EnabledAction): string =>
  choice.do === 'changeMembers' ? choice.voters.join() : (cost ?? '');
