/**
 * Tracks which writes each result can have come from, so that the search can immediately discard a choice that leaves a
 * result without a source.
 *
 * A reader is an operation whose result reveals a value. Each operation is an interval of search positions, which
 * number the calls from the latest to the earliest. A `ValueCondition` is a set of values that the key may have.
 */
import { hasResult, type OperationInterval, IntervalIndex, precedes } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { addToGroup, binarySearchFirst } from './collections.ts';
import { hasOnlyListedValues, ANY_VALUE, type ValueCondition, holdsForValue, preconditionCost } from './conditions.ts';
import { knownValueAfter } from './model.ts';
import type { Register } from './register.ts';
import type { RegisterValue } from './types.ts';

export interface ValueReader {
  readonly interval: OperationInterval;
  /** One of these writes produced the value that `interval` observed. */
  readonly sources: readonly OperationInterval[];
  /** False if an increment with an unknown result could also have produced the value. */
  readonly listsAllSources: boolean;
}

/** A reader with more possible sources than this is not worth tracking. */
const MAX_SOURCES = 8;
/**
 * A value can be explained by assuming that several increments without a response took effect. After this many such
 * assumptions, tracing stops at a value that was already traced for another reader.
 */
const MAX_RETRACED_INCREMENTS = 4;

export class ReaderIndex {
  /** For each write, the readers that may have observed its value. */
  readonly byWrite = new Map<OperationInterval, ValueReader[]>();
  /** Observed values that only an increment with an unknown result can have produced. */
  readonly incrementOnlyValues = new Set<ValueCondition>();
  /**
   * The earliest result that has no source, together with the operation that rules out older writes. Most failures are
   * of this kind.
   */
  resultWithoutSource: readonly OperationInterval[] | null = null;
  readonly #register: Register;
  readonly #budget: StepBudget;
  /** Increments, keyed by their results. */
  readonly #incrementsByResult = new Map<RegisterValue, IntervalIndex>();
  /** The earliest increment whose result is unknown. */
  readonly #firstUnknownIncrement: OperationInterval | undefined;
  /**
   * The intervals after which the value is known, each with the index of the next one that leaves a different value.
   */
  readonly #knownValues: {
    readonly interval: OperationInterval;
    readonly value: RegisterValue;
    nextDifferentIndex: number;
  }[] = [];
  readonly #tracedAppends = new Set<OperationInterval>();

  /**
   * `enforcedIntervals` are the operations that must take effect and return their recorded results. They must be sorted
   * by `callPosition`.
   */
  constructor(register: Register, enforcedIntervals: ReadonlySet<OperationInterval>, budget: StepBudget) {
    this.#register = register;
    this.#budget = budget;
    const incrementsByResult = new Map<RegisterValue, OperationInterval[]>();
    for (const interval of enforcedIntervals) {
      const value = knownValueAfter(interval.requestWithResult);
      if (value === undefined) continue;
      this.#knownValues.push({ interval, value, nextDifferentIndex: this.#knownValues.length + 1 });
      if (interval.actionWithoutResult.op === 'increment') addToGroup(incrementsByResult, value, interval);
    }
    for (const known of this.#knownValues.toReversed()) {
      const next = this.#knownValues[known.nextDifferentIndex];
      if (next?.value === known.value) known.nextDifferentIndex = next.nextDifferentIndex;
    }
    for (const [value, intervals] of incrementsByResult)
      this.#incrementsByResult.set(value, new IntervalIndex(intervals));
    const increments = register.writes.increments.intervals;
    this.#firstUnknownIncrement = increments.findLast(
      (interval) => !enforcedIntervals.has(interval) || !hasResult(interval),
    );
    for (const interval of enforcedIntervals) if (hasResult(interval)) this.#trace(interval);
  }

  /** Traces the value that `observer` saw back to the writes that can have produced it. */
  #trace(observer: OperationInterval): void {
    let interval = observer;
    const { writes, valuesBefore } = this.#register;
    let observedValues = valuesBefore(interval.requestWithResult, ANY_VALUE);
    for (
      let listsAllSources = true, assumedIncrementCount = 0;
      hasOnlyListedValues(observedValues) && this.#budget.stepsLeft > 0;
    ) {
      this.#budget.spend(preconditionCost(observedValues));
      const lastOverwrite = this.#lastOtherValue(interval, observedValues);
      const sources = this.#sourcesFor(interval, observedValues, lastOverwrite?.callPosition ?? Infinity);
      if (sources === null) return;
      const unknownIncrement = this.#firstUnknownIncrement;
      const mayComeFromIncrement =
        unknownIncrement !== undefined &&
        !precedes(interval, unknownIncrement) &&
        writes.sourcesOf(observedValues).includes(writes.increments);
      listsAllSources &&= !mayComeFromIncrement;
      const reader = { interval, sources, listsAllSources };
      for (const source of sources) addToGroup(this.byWrite, source, reader);

      const [source] = sources;
      if (source === undefined) {
        if (listsAllSources)
          this.resultWithoutSource =
            lastOverwrite === null || lastOverwrite === observer ? [observer] : [observer, lastOverwrite];
        if (
          !mayComeFromIncrement ||
          ++assumedIncrementCount > writes.unansweredIncrementCount ||
          (assumedIncrementCount > MAX_RETRACED_INCREMENTS && this.incrementOnlyValues.has(observedValues))
        )
          return;
        this.incrementOnlyValues.add(observedValues);
        observedValues = valuesBefore(unknownIncrement.actionWithoutResult, observedValues);
      } else {
        if (sources.length > 1 || source.actionWithoutResult.op !== 'append' || this.#tracedAppends.has(source)) return;
        // The result of an append depends on the previous value, so trace that value too.
        this.#tracedAppends.add((interval = source));
        observedValues = valuesBefore(source.actionWithoutResult, observedValues);
      }
    }
  }

  /**
   * Returns the writes of `observedValues` that are neither too late for `interval` nor overwritten before it. Returns
   * null if there are too many, or if the initial value explains the result.
   */
  #sourcesFor(
    interval: OperationInterval,
    observedValues: ValueCondition,
    overwritePosition: number,
  ): OperationInterval[] | null {
    const { writes, initial } = this.#register;
    if (overwritePosition === Infinity && holdsForValue(observedValues, initial)) return null;
    const sources: OperationInterval[] = [];
    for (const group of writes.sourcesOf(observedValues)) {
      this.#budget.spend(MAX_SOURCES);
      for (const equalWrites of group === writes.increments
        ? observedValues.listedValues.map((v) => this.#incrementsByResult.get(v))
        : [group]) {
        sources.push(
          ...(equalWrites?.intervalsOpenBetween(
            interval.returnPosition,
            overwritePosition,
            (other) => other !== interval,
            MAX_SOURCES + 1,
          ) ?? []),
        );
      }
      if (sources.length > MAX_SOURCES) return null;
    }
    return sources;
  }

  /**
   * Returns the most recently called operation that precedes `interval` and left a value that is not in
   * `observedValues`.
   */
  #lastOtherValue(interval: OperationInterval, observedValues: ValueCondition): OperationInterval | null {
    const known = this.#knownValues;
    for (
      let i = binarySearchFirst(known.length, (k) => known[k]!.interval.callPosition > interval.callPosition);
      i < known.length;
    ) {
      const other = known[i]!;
      this.#budget.spend(1);
      if (holdsForValue(observedValues, other.value)) i = other.nextDifferentIndex;
      else if (precedes(other.interval, interval)) return other.interval;
      else i++;
    }
    return null;
  }
}
