/** Names what went wrong in a conflict. Where that is not plain, the history is mended one way and searched again. */
import { type OperationInterval, byReturn, precedes } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { ANYTHING, holdsForValue } from './conditions.ts';
import { decideRegister } from './decision.ts';
import { isReadOnly, knownValueAfter, valueWritten } from './model.ts';
import { createRegister, type Register } from './register.ts';
import type { Anomaly, HistoryOperation } from './types.ts';

/** So many writes are tried as the one that was executed twice. */
const MAX_REPEATED = 4;
const STEPS_PER_OPERATION = 20;

/** `conflict`: sorted by return. */
export function anomalyOf(register: Register, conflict: readonly OperationInterval[], budget: StepBudget): Anomaly {
  const last = conflict.at(-1)!;
  const read = last.index;
  const past = register.bars.filter((bar) => !precedes(last, bar));
  const operations = past.map(({ operation }) => operation);

  /** Whether the answers up to the wrong one have an order, once the history is `mended`. */
  const explains = (mended: readonly HistoryOperation[]): boolean => {
    if (budget.left <= 0) return false;
    budget.spend(STEPS_PER_OPERATION * mended.length);
    const other = createRegister(mended, [...mended.keys()], register.initial);
    const trusted = other.answered.filter(({ index }) => index < past.length && byReturn(past[index]!, last) <= 0);
    return decideRegister(other, trusted, budget.part(budget.left / 2)).outcome === 'possible';
  };

  const missed = conflict.findLast(
    (bar) => precedes(bar, last) && !wrote(register, bar, last) && bar.answer !== last.answer,
  );
  if (last.answer.op === 'get' && missed !== undefined) {
    const { result } = last.answer;
    // A value is old if the key had it before, or if it would be right for a read that was called earlier.
    const isOld =
      result === register.initial ||
      past.some((bar) => precedes(bar, missed) && knownValueAfter(bar.answer) === result) ||
      explains(operations.with(past.indexOf(last), { ...last.operation, call: -Infinity }));
    if (isOld && missed.request.op === 'get') return { kind: 'backInTime', read, earlier: missed.index };
    if (isOld) return isReadOnly(missed.answer) ? { kind: 'other' } : { kind: 'staleRead', read, write: missed.index };
  }
  // The second execution may come at any time, also after the answer to the first.
  const repeated = repeatable(past, last).find(({ operation: { return: _, ...copy } }) =>
    explains([...operations, copy]),
  );
  if (repeated !== undefined) return { kind: 'executedTwice', read, write: repeated.index };
  return conflict.length === 1 ? { kind: 'neverWritten', read } : { kind: 'other' };
}

/** The writes whose repetition could show in the answer of `last`: itself first, then the latest. */
function repeatable(past: readonly OperationInterval[], last: OperationInterval): OperationInterval[] {
  const seen = last.answer.op === 'get' ? (last.answer.result ?? '') : '';
  const couldShow = ({ request }: OperationInterval): boolean =>
    request.op === 'increment' ||
    (request.op === 'append' && seen.indexOf(request.value) !== seen.lastIndexOf(request.value));
  return [...new Set([last, ...past])].filter(couldShow).slice(0, MAX_REPEATED);
}

/** Whether `write` names the value that `read` saw, or its end. */
function wrote({ precondition }: Register, write: OperationInterval, read: OperationInterval): boolean {
  const seen = precondition(read.answer, ANYTHING);
  const { answer } = write;
  if (seen.rule !== null || precedes(read, write)) return false;
  if (answer.op === 'append') return seen.listed.some((value) => value?.endsWith(answer.value));
  const value = valueWritten(answer);
  return value !== undefined && holdsForValue(seen, value);
}

/** For each value that was seen in the conflict, the latest write of it. */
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
