/**
 * Reduces a non-linearizable history of one key to its first wrong result and the few results that contradict it. A
 * register is that history, an interval is one of its operations, and the budget limits the steps of the search. An
 * order explains some results if running the operations one at a time in that order would produce those results.
 */
import { hasResult, type OperationInterval, byReturn, precedes } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { binarySearchFirst } from './collections.ts';
import { decideRegister } from './decision.ts';
import { isReadOnly } from './model.ts';
import type { Register } from './register.ts';
import { type OrderSearchOutcome, OrderSearch } from './search.ts';

export interface RegisterFailure {
  readonly register: Register;
  /**
   * Operations that no order explains, sorted by return time. The last one is the first wrong result in the history.
   */
  readonly conflictingIntervals: readonly OperationInterval[];
  /** An order that explains the results before the first wrong one. */
  readonly order: readonly OperationInterval[];
}

/** How many writes, and how many other operations, to try when looking for a conflict of just two operations. */
const MAX_PAIR_CANDIDATES = 16;

/**
 * Searches for an order that explains the results of `enforcedIntervals`. It gets only a fraction of the budget, so
 * that one trial cannot use up all of it.
 */
export const trySearch = (
  register: Register,
  enforcedIntervals: readonly OperationInterval[],
  budget: StepBudget,
): OrderSearchOutcome => new OrderSearch(register, enforcedIntervals, budget.subBudget(budget.stepsLeft / 8)).run();

/**
 * Sorts the suspects (operations that no order explains together) by return time, and returns the shortest prefix that
 * is known to be contradictory.
 */
export function shortestFailingPrefix(
  register: Register,
  suspects: readonly OperationInterval[],
  budget: StepBudget,
): OperationInterval[] {
  const sortedSuspects = suspects.toSorted(byReturn);
  const last = binarySearchFirst(
    sortedSuspects.length - 1,
    (i) => trySearch(register, sortedSuspects.slice(0, i + 1), budget) === 'impossible',
  );
  return sortedSuspects.slice(0, last + 1);
}

/**
 * Finds the earliest failure. The search runs backward and finds the latest one, but the earliest is more useful and
 * stays the same as the history grows.
 */
export function firstFailure(
  register: Register,
  knownSuspects: readonly OperationInterval[],
  budget: StepBudget,
): RegisterFailure {
  const answeredIntervals = register.answeredIntervals.toSorted(byReturn);
  let conflictingIntervals = shortestFailingPrefix(register, knownSuspects, budget.subBudget(budget.stepsLeft / 4));
  let order: readonly OperationInterval[] = [];
  for (let round = 0, correctCount = 0; budget.stepsLeft > 0; round++) {
    const firstWrongIndex = answeredIntervals.indexOf(conflictingIntervals.at(-1)!);
    if (correctCount >= firstWrongIndex) break;
    // Bisect, but check all earlier results every third round, because often there is no earlier failure.
    const count = round % 3 === 0 ? firstWrongIndex : Math.ceil((correctCount + firstWrongIndex) / 2);
    const decision = decideRegister(
      register,
      answeredIntervals.slice(0, count),
      budget.subBudget(budget.stepsLeft / 2),
    );
    if (decision.outcome === 'impossible')
      conflictingIntervals = shortestFailingPrefix(
        register,
        decision.conflictingIntervals,
        budget.subBudget(budget.stepsLeft / 4),
      );
    else correctCount = count;
    if (decision.outcome === 'possible') order = decision.order;
  }
  return { register, conflictingIntervals, order };
}

/**
 * Shrinks a conflict to one operation if possible, then to a pair, and otherwise to a set from which no operation can
 * be removed. The result is sorted by return time.
 */
export function shrinkConflict(
  { register, conflictingIntervals }: RegisterFailure,
  budget: StepBudget,
): { intervals: OperationInterval[]; isMinimal: boolean } {
  const last = conflictingIntervals.at(-1)!;
  const fails = (intervals: readonly OperationInterval[]): boolean =>
    trySearch(register, intervals, budget) === 'impossible';
  if (conflictingIntervals.length === 1 || fails([last])) return { intervals: [last], isMinimal: true };

  const pairBudget = budget.subBudget(budget.stepsLeft / 2);
  const partner = pairCandidatesFor(register, last).find(
    (interval) => trySearch(register, [interval, last], pairBudget) === 'impossible',
  );
  let others = partner === undefined ? conflictingIntervals.slice(0, -1) : [partner];
  // Delta debugging (Zeller and Hildebrandt): remove halves, then quarters, and finally single operations.
  for (let size = others.length; size > 1;) {
    size = Math.ceil(Math.min(size, others.length) / 2);
    for (let i = 0; i < others.length && budget.stepsLeft > 0;) {
      const reducedSet = others.toSpliced(i, size);
      if (fails([...reducedSet, last])) others = reducedSet;
      else i += size;
    }
  }
  const intervals = [...others, last];
  return {
    intervals,
    isMinimal: intervals.every((_, i) => trySearch(register, intervals.toSpliced(i, 1), budget) === 'possible'),
  };
}

/**
 * Returns the operations most likely to contradict `last`: the latest writes that returned before `last` was
 * called, then the latest operations of any kind.
 */
function pairCandidatesFor({ answeredIntervals }: Register, last: OperationInterval): OperationInterval[] {
  const earlierIntervals = answeredIntervals
    .filter((interval) => byReturn(interval, last) < 0)
    .sort((a, b) => byReturn(b, a));
  const writes = earlierIntervals.filter(
    (interval) => precedes(interval, last) && !isReadOnly(interval.requestWithResult),
  );
  return [...new Set([...writes.slice(0, MAX_PAIR_CANDIDATES), ...earlierIntervals.slice(0, MAX_PAIR_CANDIDATES)])];
}

/** The maximum number of wrong results per key to ignore when looking for an order of the other operations. */
const MAX_IGNORED_RESULTS = 16;

/** Returns an order for as many operations as the budget allows. Operations whose results it ignores are omitted. */
export function findBestEffortOrder(
  { register, conflictingIntervals, order }: RegisterFailure,
  budget: StepBudget,
): readonly OperationInterval[] {
  const firstWrongResult = conflictingIntervals.at(-1)!;
  const wrongResults = new Set([firstWrongResult]);
  const isCorrect = (interval: OperationInterval): boolean => !wrongResults.has(interval);
  while (wrongResults.size <= MAX_IGNORED_RESULTS && budget.stepsLeft > 0) {
    const decision = decideRegister(register, register.answeredIntervals.filter(isCorrect), budget);
    if (decision.outcome === 'possible') return decision.order.filter(isCorrect);
    if (decision.outcome === 'impossible')
      wrongResults.add(shortestFailingPrefix(register, decision.conflictingIntervals, budget).at(-1)!);
  }
  return order.filter((interval) => !hasResult(interval) || byReturn(interval, firstWrongResult) < 0);
}
