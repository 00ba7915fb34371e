/**
 * An operation as an interval of positions in the search for a linearization. The search moves backward in time, and
 * each position is the call of one operation: position 0 is the latest call. An interval therefore opens at its
 * operation's return and closes at its call.
 */
import { binarySearchFirst } from './collections.ts';
import type { RegisterAction, HistoryOperation } from './types.ts';

export interface OperationInterval {
  readonly operation: HistoryOperation;
  /** The index of the operation in the history. */
  readonly index: number;
  /** The first position at which the operation can take effect: the latest call that is not after its return. */
  readonly returnPosition: number;
  /** The last position at which the operation can take effect: its own call. */
  readonly callPosition: number;
  /** The action without its result. Equal requests are the same object. */
  readonly actionWithoutResult: RegisterAction;
  /** The action with its result, or `actionWithoutResult` itself if the result is unknown. Equal values are the same object. */
  readonly requestWithResult: RegisterAction;
}

export const isAnswered = (interval: OperationInterval): boolean => interval.operation.return !== undefined;
export const hasResult = (interval: OperationInterval): boolean =>
  interval.requestWithResult !== interval.actionWithoutResult;

export const byCallPosition = (a: OperationInterval, b: OperationInterval): number => a.callPosition - b.callPosition;
/** Compares by return time. Both operations must have returned. */
export const byReturn = (a: OperationInterval, b: OperationInterval): number =>
  a.operation.return! - b.operation.return! || b.callPosition - a.callPosition;
/** Whether `a` returned before `b` was called. */
export const precedes = (a: OperationInterval, b: OperationInterval): boolean => a.returnPosition > b.callPosition;

/** Intervals sorted by `callPosition`, with an index to find those that are open at a position without a full scan. */
export class IntervalIndex {
  readonly intervals: readonly OperationInterval[];
  /** For each interval, the index of the next interval that opens sooner. */
  readonly #nextOpeningSooner: number[];

  constructor(all: readonly OperationInterval[]) {
    this.intervals = all;
    this.#nextOpeningSooner = all.map(() => 0);
    for (let i = all.length - 1; i >= 0; i--) {
      let next = i + 1;
      while (next < all.length && all[next]!.returnPosition >= all[i]!.returnPosition)
        next = this.#nextOpeningSooner[next]!;
      this.#nextOpeningSooner[i] = next;
    }
  }

  /** Returns the number of intervals that close before `position`. */
  countClosedBefore(position: number): number {
    return binarySearchFirst(this.intervals.length, (i) => this.intervals[i]!.callPosition >= position);
  }

  /** Returns the first `limit` intervals that are open anywhere from `from` to `to` and pass `test`. */
  intervalsOpenBetween(
    from: number,
    to: number,
    test: (interval: OperationInterval) => boolean,
    limit = Infinity,
  ): OperationInterval[] {
    const matches: OperationInterval[] = [];
    for (let i = this.countClosedBefore(from); i < this.intervals.length && matches.length < limit;) {
      const interval = this.intervals[i]!;
      const isOpen = interval.returnPosition <= to;
      if (isOpen && test(interval)) matches.push(interval);
      i = isOpen ? i + 1 : this.#nextOpeningSooner[i]!;
    }
    return matches;
  }
}
