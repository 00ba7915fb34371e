/** Translates a conflict found by the checker into the operations and events of the run. */
import type { History } from '../record/history.ts';
import { itemAt } from '../../sim/util/append-only-list.ts';
import { findDuplicateExecution, findStaleReadCause } from './cause.ts';
import { toOperationBar } from './operation-bar.ts';
import type { LinearizabilityConflict } from '../client-verdict.ts';
import type { Refutation } from '../../sim/linearization/incremental-check.ts';

/** Keeps the worker's reply small, and the numbers that label the operations to one digit. */
const MAX_REPORTED_OPERATIONS = 9;

export function explainRefutation(
  history: History,
  { kind, minimal, operations, withInitial }: Refutation,
): LinearizabilityConflict {
  const lastOperation = operations.at(-1)!;
  // A read that looks stale to clients may be caused by a write that executed twice, so the log decides which it is.
  // After a safety violation, there is no single log to consult.
  // `returnedBy` and `invokedBy` are the ids of the events that ended and started an operation.
  const hasOneLog = (itemAt(history.end.violations, 0)?.event ?? Infinity) > lastOperation.returnedBy;
  const staleRead = hasOneLog ? findStaleReadCause(history, operations) : null;
  const wrongOperation = staleRead?.read ?? lastOperation;
  const returnedOldValue = wrongOperation === lastOperation && (kind === 'staleRead' || kind === 'backInTime');
  const previousOperation = operations.at(-2);
  return {
    event: lastOperation.returnedBy,
    operations: operations.slice(-MAX_REPORTED_OPERATIONS).map(toOperationBar),
    size: operations.length,
    minimal,
    withInitial,
    wrong: toOperationBar(wrongOperation),
    missed:
      returnedOldValue && previousOperation !== undefined && previousOperation.returnedBy < lastOperation.invokedBy
        ? toOperationBar(previousOperation)
        : null,
    // `checkLinearizability` fills this in, because it depends on the key's value at the present.
    newer: null,
    cause: staleRead?.cause ?? (hasOneLog ? findDuplicateExecution(history, operations) : null),
  };
}
