/** The checker's conflict in the terms of the run. */
import type { Conflict } from '../../linearizability/types.ts';
import type { Operation } from '../clients/operation.ts';
import type { History } from '../history/history.ts';
import { at } from '../tail.ts';
import { secondExecution, staleRead } from './cause.ts';
import { barOf } from './operations.ts';
import type { Call } from './record.ts';
import type { AnswerConflict } from './types.ts';

export interface Refuted extends Pick<Conflict, 'kind' | 'minimal'> {
  /** In the order of their answers. */
  readonly operations: readonly Operation[];
  readonly withInitial: boolean;
}

/** A frame stays small, and their numbers have one digit. */
const MOST_TOLD = 9;

export function refutedBy({ kind, minimal, operations }: Conflict, calls: readonly Call[]): Refuted {
  const ofClients = operations.flatMap((i) => calls[i]!.operation ?? []);
  return { kind, minimal, operations: ofClients, withInitial: ofClients.length < operations.length };
}

export function conflictOf(history: History, { kind, minimal, operations, withInitial }: Refuted): AnswerConflict {
  const last = operations.at(-1)!;
  // What looks stale to clients may be a write that was executed again, so the log says which it is.
  // Once a safety property is broken, there is no single log to ask.
  const hasOneLog = (at(history.end.violations, 0)?.event ?? Infinity) > last.returnedBy;
  const stale = hasOneLog ? staleRead(history, operations) : null;
  const wrong = stale?.read ?? last;
  const isOld = wrong === last && (kind === 'staleRead' || kind === 'backInTime');
  const other = operations.at(-2);
  return {
    event: last.returnedBy,
    operations: operations.slice(-MOST_TOLD).map(barOf),
    size: operations.length,
    minimal,
    withInitial,
    wrong: barOf(wrong),
    missed: isOld && other !== undefined && other.returnedBy < last.invokedBy ? barOf(other) : null,
    newer: null,
    cause: stale?.cause ?? (hasOneLog ? secondExecution(history, operations) : null),
  };
}
