/** A history is linearizable if and only if the history of each key is (Herlihy and Wing call this locality). */
import { anomalyOf, findObservedWrites } from './anomaly.ts';
import { type OperationInterval, IntervalIndex } from './intervals.ts';
import { StepBudget, defaultBudget } from './budget.ts';
import { addToGroup } from './collections.ts';
import { type RegisterFailure, firstFailure, findBestEffortOrder, shrinkConflict } from './conflict.ts';
import { decideRegister, type RegisterDecision } from './decision.ts';
import { linearizationPointsOf } from './linearization-points.ts';
import { createRegister, type Register } from './register.ts';
import type {
  LinearizabilityOptions,
  HistoryConflict,
  HistoryOperation,
  RegisterValue,
  LinearizabilityVerdict,
} from './types.ts';

export function checkHistory(
  history: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  const { initial = null, budget = defaultBudget(history.length) } = options;
  const decisions = decideAll(registersOf(history, initial), new StepBudget(budget));
  const orders: (readonly OperationInterval[])[] = [];
  const refuted: [Register, readonly OperationInterval[]][] = [];
  for (const [register, decision] of decisions) {
    if (decision.outcome === 'possible') orders.push(decision.order);
    if (decision.outcome === 'impossible') refuted.push([register, decision.suspects]);
  }

  if (refuted.length > 0) {
    const share = budget / refuted.length;
    const failures = refuted.map(([register, suspects]) => firstFailure(register, suspects, new StepBudget(share / 3)));
    const first = failures.reduce((a, b) => (timeOf(b) < timeOf(a) ? b : a));
    const conflict = conflictOf(first, new StepBudget(budget / 2));
    for (const failure of failures) orders.push(findBestEffortOrder(failure, new StepBudget(share / 6)));
    const points = pointsOf(history, orders);
    for (const index of conflict.operations) points[index] = null;
    return { kind: 'notLinearizable', conflict, points };
  }

  const points = pointsOf(history, orders);
  for (const [{ intervals }, decision] of decisions) {
    if (decision.outcome !== 'unknown') continue;
    const { operation, index, closes } = decision.at;
    const open = new IntervalIndex(intervals).openBetween(closes, closes, () => true).length;
    return { kind: 'undecided', key: operation.key, at: index, open, points };
  }
  const order = orders.flat().map(({ index }) => index);
  return { kind: 'linearizable', order: order.sort((a, b) => points[a]! - points[b]!), points };
}

function registersOf(history: readonly HistoryOperation[], initial: RegisterValue): Register[] {
  const byKey = new Map<string, number[]>();
  for (const [index, operation] of history.entries()) {
    // A get without a result has no effect and reveals nothing.
    if (operation.op === 'get' && (operation.result === undefined || operation.return === undefined)) continue;
    addToGroup(byKey, operation.key, index);
  }
  return [...byKey.values()].map((indexes) => createRegister(history, indexes, initial));
}

/**
 * Gives each key a share of the budget first, so that a hard key cannot hide an obvious failure on another key.
 * Undecided keys then get the remaining budget.
 */
function decideAll(registers: readonly Register[], budget: StepBudget): Map<Register, RegisterDecision> {
  const decisions = new Map<Register, RegisterDecision>();
  const bySize = registers.toSorted((a, b) => a.intervals.length - b.intervals.length);
  let intervals = registers.reduce((sum, register) => sum + register.intervals.length, 0);
  const shares = bySize.map((register, i) => {
    // Split the budget half by size and half evenly, because a short history can also be hard.
    const share = (budget.left * (register.intervals.length / intervals + 1 / (bySize.length - i))) / 2;
    decisions.set(register, decideRegister(register, register.answered, budget.part(share)));
    intervals -= register.intervals.length;
    return share;
  });
  if ([...decisions.values()].some(({ outcome }) => outcome === 'impossible')) return decisions;
  for (const [i, register] of bySize.entries()) {
    if (decisions.get(register)!.outcome !== 'unknown' || budget.left <= shares[i]!) continue;
    decisions.set(register, decideRegister(register, register.answered, budget));
  }
  return decisions;
}

const timeOf = ({ suspects }: RegisterFailure): number => suspects.at(-1)!.operation.return!;

function conflictOf(failure: RegisterFailure, budget: StepBudget): HistoryConflict {
  const { intervals, minimal } = shrinkConflict(failure, budget.part(budget.left / 2));
  return {
    key: intervals[0]!.operation.key,
    operations: intervals.map(({ index }) => index),
    background: findObservedWrites(failure.register, intervals, budget.part(budget.left / 8)),
    minimal,
    ...anomalyOf(failure.register, intervals, budget),
  };
}

function pointsOf(
  history: readonly HistoryOperation[],
  orders: readonly (readonly OperationInterval[])[],
): (number | null)[] {
  const points = history.map((): number | null => null);
  for (const order of orders) {
    const times = linearizationPointsOf(order.map(({ operation }) => operation));
    for (const [i, { index }] of order.entries()) points[index] = times[i]!;
  }
  return points;
}
