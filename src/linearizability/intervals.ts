/** Operations as the search sees them. It walks back in time, and its positions are the calls: 0 is the last one. */
import { firstWhere } from './collections.ts';
import type { RegisterAction, HistoryOperation } from './types.ts';

export interface OperationInterval {
  readonly operation: HistoryOperation;
  /** Of the operation in the history. */
  readonly index: number;
  /** The first position at which it can take effect: the last call that is not after its return. */
  readonly opens: number;
  /** The last such position: its own call. */
  readonly closes: number;
  /** What was asked. Equal requests are the same object. */
  readonly request: RegisterAction;
  /** The request with its result, or `request` itself if there is none. Equal answers are the same object. */
  readonly answer: RegisterAction;
}

export const isAnswered = (bar: OperationInterval): boolean => bar.operation.return !== undefined;
export const byClosing = (a: OperationInterval, b: OperationInterval): number => a.closes - b.closes;
/** For answered operations. */
export const byReturn = (a: OperationInterval, b: OperationInterval): number =>
  a.operation.return! - b.operation.return! || b.closes - a.closes;
/** Whether `a` returned before `b` was called. */
export const precedes = (a: OperationInterval, b: OperationInterval): boolean => a.opens > b.closes;

/** Bars in the order in which they close. Finds those open at a position without looking at all the others. */
export class IntervalIndex {
  readonly all: readonly OperationInterval[];
  /** For each bar, the index of the next one that opens sooner. */
  readonly #sooner: number[];

  constructor(all: readonly OperationInterval[]) {
    this.all = all;
    this.#sooner = all.map(() => 0);
    for (let i = all.length - 1; i >= 0; i--) {
      let next = i + 1;
      while (next < all.length && all[next]!.opens >= all[i]!.opens) next = this.#sooner[next]!;
      this.#sooner[i] = next;
    }
  }

  /** How many have closed before `position`. */
  closedAt(position: number): number {
    return firstWhere(this.all.length, (i) => this.all[i]!.closes >= position);
  }

  /** The first `most` that are open somewhere from `from` to `to` and pass the test. */
  openBetween(
    from: number,
    to: number,
    test: (bar: OperationInterval) => boolean,
    most = Infinity,
  ): OperationInterval[] {
    const found: OperationInterval[] = [];
    for (let i = this.closedAt(from); i < this.all.length && found.length < most;) {
      const bar = this.all[i]!;
      const isOpen = bar.opens <= to;
      if (isOpen && test(bar)) found.push(bar);
      i = isOpen ? i + 1 : this.#sooner[i]!;
    }
    return found;
  }
}
