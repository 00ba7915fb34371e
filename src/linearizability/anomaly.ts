/**
 * Classifies a conflict, for example as a stale read. When the cause is not obvious, it tests a hypothesis by modifying
 * the history and checking it again.
 */
import { type OperationInterval, byReturn, precedes } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { ANYTHING, holdsForValue } from './conditions.ts';
import { decideRegister } from './decision.ts';
import { isReadOnly, knownValueAfter, valueWritten } from './model.ts';
import { createRegister, type Register } from './register.ts';
import type { Anomaly, HistoryOperation } from './types.ts';

/** The maximum number of writes to test for duplicate execution. */
const MAX_DUPLICATE_CANDIDATES = 4;
const STEPS_PER_OPERATION = 20;

/** `conflict` must be sorted by return time. */
export function anomalyOf(register: Register, conflict: readonly OperationInterval[], budget: StepBudget): Anomaly {
  const failingInterval = conflict.at(-1)!;
  const read = failingInterval.index;
  const pastIntervals = register.intervals.filter((interval) => !precedes(failingInterval, interval));
  const operations = pastIntervals.map(({ operation }) => operation);

  /** Whether the modified history is linearizable up to and including the first wrong result. */
  const isExplainedBy = (modifiedHistory: readonly HistoryOperation[]): boolean => {
    if (budget.stepsLeft <= 0) return false;
    budget.spend(STEPS_PER_OPERATION * modifiedHistory.length);
    const modifiedRegister = createRegister(modifiedHistory, [...modifiedHistory.keys()], register.initial);
    const trustedIntervals = modifiedRegister.answeredIntervals.filter(
      ({ index }) => index < pastIntervals.length && byReturn(pastIntervals[index]!, failingInterval) <= 0,
    );
    return (
      decideRegister(modifiedRegister, trustedIntervals, budget.subBudget(budget.stepsLeft / 2)).outcome === 'possible'
    );
  };

  const missedInterval = conflict.findLast(
    (interval) =>
      precedes(interval, failingInterval) &&
      !wrote(register, interval, failingInterval) &&
      interval.answer !== failingInterval.answer,
  );
  if (failingInterval.answer.op === 'get' && missedInterval !== undefined) {
    const { result } = failingInterval.answer;
    // A value is stale if the key had it before, or if a read that was called earlier could have returned it.
    const isOld =
      result === register.initial ||
      pastIntervals.some(
        (interval) => precedes(interval, missedInterval) && knownValueAfter(interval.answer) === result,
      ) ||
      isExplainedBy(
        operations.with(pastIntervals.indexOf(failingInterval), { ...failingInterval.operation, call: -Infinity }),
      );
    if (isOld && missedInterval.request.op === 'get')
      return { kind: 'backInTime', read, earlier: missedInterval.index };
    if (isOld)
      return isReadOnly(missedInterval.answer)
        ? { kind: 'other' }
        : { kind: 'staleRead', read, write: missedInterval.index };
  }
  // The duplicate has no return time, because it can execute even after the response to the original.
  const duplicatedWrite = duplicateCandidates(pastIntervals, failingInterval).find(
    ({ operation: { return: _, ...copy } }) => isExplainedBy([...operations, copy]),
  );
  if (duplicatedWrite !== undefined) return { kind: 'executedTwice', read, write: duplicatedWrite.index };
  return conflict.length === 1 ? { kind: 'neverWritten', read } : { kind: 'other' };
}

/**
 * Returns the writes whose duplicate execution could affect the result of `failingInterval`: that operation itself,
 * then the latest writes.
 */
function duplicateCandidates(
  pastIntervals: readonly OperationInterval[],
  failingInterval: OperationInterval,
): OperationInterval[] {
  const observedValue = failingInterval.answer.op === 'get' ? (failingInterval.answer.result ?? '') : '';
  const couldShow = ({ request }: OperationInterval): boolean =>
    request.op === 'increment' ||
    (request.op === 'append' && observedValue.indexOf(request.value) !== observedValue.lastIndexOf(request.value));
  return [...new Set([failingInterval, ...pastIntervals])].filter(couldShow).slice(0, MAX_DUPLICATE_CANDIDATES);
}

/** Whether `write` wrote the value that `read` observed, or appended the end of that value. */
function wrote({ precondition }: Register, write: OperationInterval, read: OperationInterval): boolean {
  const observedValue = precondition(read.answer, ANYTHING);
  const { answer } = write;
  if (observedValue.rule !== null || precedes(read, write)) return false;
  if (answer.op === 'append') return observedValue.listedValues.some((value) => value?.endsWith(answer.value));
  const value = valueWritten(answer);
  return value !== undefined && holdsForValue(observedValue, value);
}

/** Returns the latest write of each value that was observed in the conflict. */
export function findObservedWrites(
  register: Register,
  conflict: readonly OperationInterval[],
  budget: StepBudget,
): number[] {
  const { all: allWrites } = register.writes.all;
  const observedWrites = new Set<number>();
  for (const read of conflict) {
    if (read.answer === read.request || budget.stepsLeft <= 0) continue;
    budget.spend(allWrites.length);
    const source = allWrites.find((write) => wrote(register, write, read));
    if (source !== undefined && !conflict.includes(source)) observedWrites.add(source.index);
  }
  return [...observedWrites];
}
