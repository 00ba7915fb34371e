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
const MAX_REPEATED = 4;
const STEPS_PER_OPERATION = 20;

/** `conflict` must be sorted by return time. */
export function anomalyOf(register: Register, conflict: readonly OperationInterval[], budget: StepBudget): Anomaly {
  const last = conflict.at(-1)!;
  const read = last.index;
  const past = register.intervals.filter((interval) => !precedes(last, interval));
  const operations = past.map(({ operation }) => operation);

  /** Whether the modified history is linearizable up to and including the first wrong result. */
  const explains = (modified: readonly HistoryOperation[]): boolean => {
    if (budget.left <= 0) return false;
    budget.spend(STEPS_PER_OPERATION * modified.length);
    const other = createRegister(modified, [...modified.keys()], register.initial);
    const trusted = other.answered.filter(({ index }) => index < past.length && byReturn(past[index]!, last) <= 0);
    return decideRegister(other, trusted, budget.part(budget.left / 2)).outcome === 'possible';
  };

  const missed = conflict.findLast(
    (interval) => precedes(interval, last) && !wrote(register, interval, last) && interval.answer !== last.answer,
  );
  if (last.answer.op === 'get' && missed !== undefined) {
    const { result } = last.answer;
    // A value is stale if the key had it before, or if a read that was called earlier could have returned it.
    const isOld =
      result === register.initial ||
      past.some((interval) => precedes(interval, missed) && knownValueAfter(interval.answer) === result) ||
      explains(operations.with(past.indexOf(last), { ...last.operation, call: -Infinity }));
    if (isOld && missed.request.op === 'get') return { kind: 'backInTime', read, earlier: missed.index };
    if (isOld) return isReadOnly(missed.answer) ? { kind: 'other' } : { kind: 'staleRead', read, write: missed.index };
  }
  // The duplicate has no return time, because it can execute even after the response to the original.
  const repeated = repeatable(past, last).find(({ operation: { return: _, ...copy } }) =>
    explains([...operations, copy]),
  );
  if (repeated !== undefined) return { kind: 'executedTwice', read, write: repeated.index };
  return conflict.length === 1 ? { kind: 'neverWritten', read } : { kind: 'other' };
}

/** Returns the writes whose duplicate execution could affect the result of `last`: `last` itself, then the latest. */
function repeatable(past: readonly OperationInterval[], last: OperationInterval): OperationInterval[] {
  const seen = last.answer.op === 'get' ? (last.answer.result ?? '') : '';
  const couldShow = ({ request }: OperationInterval): boolean =>
    request.op === 'increment' ||
    (request.op === 'append' && seen.indexOf(request.value) !== seen.lastIndexOf(request.value));
  return [...new Set([last, ...past])].filter(couldShow).slice(0, MAX_REPEATED);
}

/** Whether `write` wrote the value that `read` observed, or appended the end of that value. */
function wrote({ precondition }: Register, write: OperationInterval, read: OperationInterval): boolean {
  const seen = precondition(read.answer, ANYTHING);
  const { answer } = write;
  if (seen.rule !== null || precedes(read, write)) return false;
  if (answer.op === 'append') return seen.listed.some((value) => value?.endsWith(answer.value));
  const value = valueWritten(answer);
  return value !== undefined && holdsForValue(seen, value);
}

/** Returns the latest write of each value that was observed in the conflict. */
export function findObservedWrites(
  register: Register,
  conflict: readonly OperationInterval[],
  budget: StepBudget,
): number[] {
  const { all } = register.writes.all;
  const background = new Set<number>();
  for (const read of conflict) {
    if (read.answer === read.request || budget.left <= 0) continue;
    budget.spend(all.length);
    const source = all.find((write) => wrote(register, write, read));
    if (source !== undefined && !conflict.includes(source)) background.add(source.index);
  }
  return [...background];
}
