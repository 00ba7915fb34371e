/**
 * A history is linearizable if and only if the history of each key is (Herlihy and Wing call this locality).
 *
 * A register is the history of one key, and an interval is one operation with the range in which it can take effect.
 * A budget limits the steps of the search for a valid order of the operations.
 */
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

/** Explaining a failure gets a second budget of the same size, which is divided among its three parts. */
const EXPLANATION_BUDGET_DIVISORS = { firstFailure: 3, conflict: 2, bestEffortOrder: 6 } as const;

export function checkHistory(
  history: readonly HistoryOperation[],
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  const { initial = null, budget = defaultBudget(history.length) } = options;
  const decisions = decideAll(registersOf(history, initial), new StepBudget(budget));
  const orders: (readonly OperationInterval[])[] = [];
  const failedRegisters: [Register, readonly OperationInterval[]][] = [];
  for (const [register, decision] of decisions) {
    if (decision.outcome === 'possible') orders.push(decision.order);
    if (decision.outcome === 'impossible') failedRegisters.push([register, decision.conflictingIntervals]);
  }

  if (failedRegisters.length > 0) {
    const budgetShare = budget / failedRegisters.length;
    const failures = failedRegisters.map(([register, conflictingIntervals]) =>
      firstFailure(
        register,
        conflictingIntervals,
        new StepBudget(budgetShare / EXPLANATION_BUDGET_DIVISORS.firstFailure),
      ),
    );
    const earliestFailure = failures.reduce((a, b) => (failureTimeOf(b) < failureTimeOf(a) ? b : a));
    const conflict = conflictOf(earliestFailure, new StepBudget(budget / EXPLANATION_BUDGET_DIVISORS.conflict));
    for (const failure of failures)
      orders.push(
        findBestEffortOrder(failure, new StepBudget(budgetShare / EXPLANATION_BUDGET_DIVISORS.bestEffortOrder)),
      );
    const points = linearizationPointsIn(history, orders);
    for (const index of conflict.operations) points[index] = null;
    return { kind: 'notLinearizable', conflict, points };
  }

  const points = linearizationPointsIn(history, orders);
  for (const [{ intervals }, decision] of decisions) {
    if (decision.outcome !== 'unknown') continue;
    const { operation, index, callPosition } = decision.stuckInterval;
    const openOperationCount = new IntervalIndex(intervals).intervalsOpenBetween(
      callPosition,
      callPosition,
      () => true,
    ).length;
    return {
      kind: 'undecided',
      key: operation.key,
      stuckOperationIndex: index,
      concurrentCount: openOperationCount,
      points,
    };
  }
  const order = orders.flat().map(({ index }) => index);
  return { kind: 'linearizable', order: order.sort((a, b) => points[a]! - points[b]!), points };
}

function registersOf(history: readonly HistoryOperation[], initialValue: RegisterValue): Register[] {
  const byKey = new Map<string, number[]>();
  for (const [index, operation] of history.entries()) {
    // A get without a result has no effect and reveals nothing.
    if (operation.op === 'get' && (operation.result === undefined || operation.return === undefined)) continue;
    addToGroup(byKey, operation.key, index);
  }
  return [...byKey.values()].map((indexes) => createRegister(history, indexes, initialValue));
}

/**
 * Gives each key a share of the budget first, so that a hard key cannot hide an obvious failure on another key.
 * Undecided keys then get the remaining budget.
 */
function decideAll(registers: readonly Register[], budget: StepBudget): Map<Register, RegisterDecision> {
  const decisions = new Map<Register, RegisterDecision>();
  const registersBySize = registers.toSorted((a, b) => a.intervals.length - b.intervals.length);
  let remainingIntervalCount = registers.reduce((sum, register) => sum + register.intervals.length, 0);
  const firstRoundBudgets = registersBySize.map((register, i) => {
    // Split the budget half by size and half evenly, because a short history can also be hard.
    const budgetShare =
      (budget.stepsLeft * (register.intervals.length / remainingIntervalCount + 1 / (registersBySize.length - i))) / 2;
    decisions.set(register, decideRegister(register, register.answeredIntervals, budget.subBudget(budgetShare)));
    remainingIntervalCount -= register.intervals.length;
    return budgetShare;
  });
  if ([...decisions.values()].some(({ outcome }) => outcome === 'impossible')) return decisions;
  for (const [i, register] of registersBySize.entries()) {
    if (decisions.get(register)!.outcome !== 'unknown' || budget.stepsLeft <= firstRoundBudgets[i]!) continue;
    decisions.set(register, decideRegister(register, register.answeredIntervals, budget));
  }
  return decisions;
}

const failureTimeOf = ({ conflictingIntervals }: RegisterFailure): number =>
  conflictingIntervals.at(-1)!.operation.return!;

function conflictOf(failure: RegisterFailure, budget: StepBudget): HistoryConflict {
  const { intervals, isMinimal } = shrinkConflict(failure, budget.subBudget(budget.stepsLeft / 2));
  return {
    key: intervals[0]!.operation.key,
    operations: intervals.map(({ index }) => index),
    sourceWrites: findObservedWrites(failure.register, intervals, budget.subBudget(budget.stepsLeft / 8)),
    isMinimal,
    ...anomalyOf(failure.register, intervals, budget),
  };
}

function linearizationPointsIn(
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
