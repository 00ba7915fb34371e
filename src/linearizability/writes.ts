/**
 * The writes to one key, indexed by the values that they can produce, for the linearizability search.
 *
 * The search places operations in order while it moves backward in time: position 0 is the latest call, position 1 the
 * call before that, and so on. An operation's interval of positions therefore opens at its return and closes at its
 * call. The search tracks a condition, the set of values that the key may have at the current position.
 */
import { type OperationInterval, IntervalIndex, isAnswered } from './intervals.ts';
import { addToGroup, binarySearchFirst, getOrCreate } from './collections.ts';
import { hasOnlyListedValues, type ValueCondition, holdsForValue } from './conditions.ts';
import { valueWritten } from './model.ts';
import type { RegisterAction, RegisterValue } from './types.ts';

export class WriteIndex {
  readonly allWrites: IntervalIndex;
  readonly increments: IntervalIndex = new IntervalIndex([]);
  readonly unansweredIncrementCount: number;
  readonly #nonIncrements: IntervalIndex;
  readonly #initialValue: RegisterValue;
  readonly #writesByValue = new Map<RegisterValue, IntervalIndex[]>();
  readonly #appendsBySuffix = new Map<string, IntervalIndex>();
  readonly #suffixLengths = new Set<number>();
  /** The numbers from which a series of increments can start, in ascending order. */
  readonly #incrementBases: readonly number[];
  readonly #sourcesByCondition = new Map<ValueCondition, readonly IntervalIndex[]>();

  constructor(intervals: readonly OperationInterval[], initial: RegisterValue) {
    this.allWrites = new IntervalIndex(intervals.filter(({ actionWithoutResult }) => actionWithoutResult.op !== 'get'));
    this.#nonIncrements = new IntervalIndex(
      this.allWrites.intervals.filter(({ actionWithoutResult }) => actionWithoutResult.op !== 'increment'),
    );
    this.#initialValue = initial;
    const byRequest = new Map<RegisterAction, OperationInterval[]>();
    for (const interval of this.allWrites.intervals) addToGroup(byRequest, interval.actionWithoutResult, interval);
    for (const [request, equalWrites] of byRequest) {
      const group = new IntervalIndex(equalWrites);
      if (request.op === 'increment') this.increments = group;
      else if (request.op === 'append') {
        this.#appendsBySuffix.set(request.value, group);
        this.#suffixLengths.add(request.value.length);
      } else addToGroup(this.#writesByValue, valueWritten(request), group);
    }
    this.unansweredIncrementCount = this.increments.intervals.filter((interval) => !isAnswered(interval)).length;
    this.#incrementBases = [initial, ...this.#writesByValue.keys()]
      .map(Number)
      .filter(Number.isInteger)
      .sort((a, b) => a - b);
  }

  /** Returns the writes that can produce one of the condition's `listedValues`, grouped by equal requests. */
  sourcesOf(condition: ValueCondition): readonly IntervalIndex[] {
    return getOrCreate(this.#sourcesByCondition, condition, () => {
      const groups = new Set<IntervalIndex>();
      for (const value of condition.listedValues) {
        for (const group of this.#writesByValue.get(value) ?? []) groups.add(group);
        if (value === null) continue;
        if (this.increments.intervals.length > 0 && Number.isInteger(Number(value))) groups.add(this.increments);
        for (const length of this.#suffixLengths) {
          const group = this.#appendsBySuffix.get(value.slice(value.length - length));
          if (group !== undefined) groups.add(group);
        }
      }
      return [...groups];
    });
  }

  /**
   * Returns false only if the writes from `position` onward, excluding those already placed, cannot satisfy the condition.
   */
  canSatisfy(condition: ValueCondition, position: number, placedIntervals: readonly OperationInterval[]): boolean {
    if (!hasOnlyListedValues(condition) || holdsForValue(condition, this.#initialValue)) return true;
    return this.sourcesOf(condition).some((group) => {
      let remainingWrites = group.intervals.length - group.countClosedBefore(position);
      for (const { actionWithoutResult } of placedIntervals)
        if (actionWithoutResult === group.intervals[0]!.actionWithoutResult) remainingWrites--;
      if (group !== this.increments || this.#appendsBySuffix.size > 0) return remainingWrites > 0;
      return condition.listedValues.some((value) => this.#incrementsTo(Number(value)) <= remainingWrites);
    });
  }

  /** Whether increments are the only writes that are open between two positions. */
  hasOnlyIncrementsBetween(from: number, to: number): boolean {
    const limit = 1;
    return this.#nonIncrements.intervalsOpenBetween(from, to, () => true, limit).length === 0;
  }

  /** Returns the fewest increments that reach `number` from a lower initial or written value. */
  #incrementsTo(number: number): number {
    const firstHigherIndex = binarySearchFirst(this.#incrementBases.length, (i) => this.#incrementBases[i]! >= number);
    return number - (this.#incrementBases[firstHigherIndex - 1] ?? -Infinity);
  }
}
