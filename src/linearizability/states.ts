/**
 * The states of the search for a linearization order, and the moves between them. A move puts one operation at the
 * front of the order, or skips it. The search builds an order backward, from the last operation to the first.
 *
 * Positions number the calls from the latest to the earliest. An operation's interval is the range of positions at
 * which it can take effect: it opens at the operation's return and closes at its call. A reader is an operation whose
 * result reveals a value, and its sources are the writes that could have produced that value.
 */
import { hasResult, type OperationInterval, IntervalIndex, byCallPosition } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { binarySearchFirst } from './collections.ts';
import {
  hasOnlyListedValues,
  ANY_VALUE,
  type ValueCondition,
  holdsForValue,
  implies,
  preconditionCost,
  IMPOSSIBLE,
} from './conditions.ts';
import { isReadOnly, matchesRecordedResult } from './model.ts';
import { ReaderIndex } from './readers.ts';
import type { Register } from './register.ts';
import type { RegisterAction } from './types.ts';

export interface OrderSearchState {
  /** Every interval that closes before this position has been placed or skipped. */
  readonly position: number;
  /** The intervals that are still open but already placed in the order, sorted by `callPosition`. */
  readonly placedOpenIntervals: readonly OperationInterval[];
  /** The values that the key may have at this point, if the operations placed so far are to return their results. */
  readonly condition: ValueCondition;
  /**
   * The most recent position at which any value was allowed. A write that was open there can be placed there without
   * affecting a result.
   */
  readonly lastUnconstrainedPosition: number;
  /** A penalty for the unlikely assumptions in the order so far, such as that an unanswered write took effect. */
  readonly assumptionPenalty: number;
  readonly parent: OrderSearchState | null;
  /** The interval that the move from `parent` added to the front of the order, if any. */
  readonly placedInterval: OperationInterval | null;
}

/** One step is the cost of examining one interval. Creating a state costs about this many steps. */
const STEPS_PER_STATE = 20;
/** Penalties, in positions: the search backtracks this far to find a likelier order before it accepts the move. */
const ASSUMPTION_PENALTIES = {
  // The move assumes that a write without a response took effect.
  unanswered: 16,
  // A compare-and-set fits in fewer places than a put, so prefer to use it first.
  unansweredCas: 10,
  // The move leaves a reader whose value only an increment with an unknown result can explain.
  readerWithoutSource: 48,
};

/** Whether the interval is still open in this state but already placed in the order. */
export const isAlreadyPlaced = ({ placedOpenIntervals }: OrderSearchState, interval: OperationInterval): boolean =>
  placedOpenIntervals[insertionIndex(placedOpenIntervals, interval)] === interval;
const insertionIndex = (intervals: readonly OperationInterval[], { callPosition }: OperationInterval): number =>
  binarySearchFirst(intervals.length, (i) => intervals[i]!.callPosition >= callPosition);

/**
 * The search space for one key. Enforced operations must take effect and return their recorded results. All other
 * operations may take effect with any result, or not at all. An optional write is one that the order can do without.
 */
export class OrderSearchSpace {
  readonly start: OrderSearchState;
  /** The operations that must take effect and return their recorded results. */
  readonly enforcedIntervals: IntervalIndex;
  readonly #enforcedSet: ReadonlySet<OperationInterval>;
  readonly #reads: IntervalIndex;
  readonly readers: ReaderIndex;
  readonly #register: Register;
  readonly #budget: StepBudget;

  constructor(register: Register, enforcedIntervals: readonly OperationInterval[], budget: StepBudget) {
    this.enforcedIntervals = new IntervalIndex(enforcedIntervals.toSorted(byCallPosition));
    this.#enforcedSet = new Set(this.enforcedIntervals.intervals);
    this.#reads = new IntervalIndex(
      this.enforcedIntervals.intervals.filter(({ requestWithResult }) => isReadOnly(requestWithResult)),
    );
    this.readers = new ReaderIndex(register, this.#enforcedSet, budget);
    this.#register = register;
    this.#budget = budget;
    budget.spend(STEPS_PER_STATE * (1 + enforcedIntervals.length));
    const position = enforcedIntervals.reduce(
      (first, { returnPosition }) => Math.min(first, returnPosition),
      register.intervals.length,
    );
    this.start = {
      position,
      placedOpenIntervals: [],
      condition: ANY_VALUE,
      lastUnconstrainedPosition: position,
      assumptionPenalty: 0,
      parent: null,
      placedInterval: null,
    };
  }

  isGoal({ position, condition }: OrderSearchState): boolean {
    return (
      position > (this.enforcedIntervals.intervals.at(-1)?.callPosition ?? -1) &&
      holdsForValue(condition, this.#register.initial)
    );
  }

  /** Whether the interval is enforced and has a result. */
  hasEnforcedResult(interval: OperationInterval): boolean {
    return hasResult(interval) && this.#enforcedSet.has(interval);
  }

  /** Whether the interval must be placed before it closes. */
  isRequired(state: OrderSearchState, interval: OperationInterval): boolean {
    return (
      (hasResult(interval) || interval.returnPosition > state.lastUnconstrainedPosition) &&
      this.#enforcedSet.has(interval)
    );
  }

  /**
   * Places a read whose result the current condition already implies, if there is one. No other move can be better.
   */
  placeImpliedRead(state: OrderSearchState): OrderSearchState | null {
    const { condition } = state;
    if (condition === ANY_VALUE) return null;
    const isImplied = ({ requestWithResult }: OperationInterval): boolean =>
      hasOnlyListedValues(condition)
        ? condition.listedValues.every((value) => matchesRecordedResult(requestWithResult, value))
        : requestWithResult.op !== 'get' && this.#register.valuesBefore(requestWithResult, condition) === condition;
    const [read] = this.#unplacedOpenIntervals(state, this.#reads, isImplied, 1);
    return read === undefined ? null : this.#nextState(state, read, condition, 0);
  }

  /** Returns the moves that place or skip the next interval to close, best first. These moves are usually enough. */
  primaryMoves(state: OrderSearchState): (OrderSearchState | null)[] {
    const interval = this.#register.intervals[state.position];
    if (interval === undefined) return [];
    const placingMove = this.#place(state, interval);
    if (this.isRequired(state, interval)) return [placingMove];
    return [placingMove, this.#nextState(state, null, state.condition, this.#penaltyForRemoving(state, interval))];
  }

  /** Returns the moves that place an interval early. Among equivalent intervals, only the first to close is tried. */
  fallbackMoves(state: OrderSearchState): (OrderSearchState | null)[] {
    const closingInterval = this.#register.intervals[state.position];
    // If the next interval to close is a get whose result is ignored, every other move can wait.
    if (
      closingInterval === undefined ||
      (closingInterval.actionWithoutResult.op === 'get' && !this.hasEnforcedResult(closingInterval))
    )
      return [];
    const requiredIntervals = this.#unplacedOpenIntervals(state, this.enforcedIntervals, (interval) =>
      this.isRequired(state, interval),
    );
    const triedActions = new Set<RegisterAction>();
    /** The actions whose move makes it unnecessary to also try a required interval with the same action. */
    const coveredActions = new Set<RegisterAction>();
    const moves: (OrderSearchState | null)[] = [];
    for (const interval of [...requiredIntervals, ...this.#optionalWrites(state)].sort(byCallPosition)) {
      const action = this.#actionOf(interval);
      const isRequired = this.isRequired(state, interval);
      if ((isRequired ? coveredActions : triedActions).has(action)) continue;
      triedActions.add(action);
      // An optional write cannot replace an equivalent required one, unless it is a put, which overwrites the required one.
      if (isRequired || action.op === 'put') coveredActions.add(action);
      if (interval.callPosition > state.position) moves.push(this.#place(state, interval));
    }
    return moves;
  }

  /** Returns the optional writes that could satisfy the condition. */
  #optionalWrites(state: OrderSearchState): OperationInterval[] {
    const { writes } = this.#register;
    const isOptional = (interval: OperationInterval): boolean => !this.isRequired(state, interval);
    if (state.condition === ANY_VALUE) return [];
    if (!hasOnlyListedValues(state.condition)) return this.#unplacedOpenIntervals(state, writes.allWrites, isOptional);
    return writes
      .sourcesOf(state.condition)
      .flatMap((equalWrites) => this.#unplacedOpenIntervals(state, equalWrites, isOptional, 1));
  }

  #unplacedOpenIntervals(
    state: OrderSearchState,
    intervals: IntervalIndex,
    test: (interval: OperationInterval) => boolean,
    limit?: number,
  ): OperationInterval[] {
    let steps = 1;
    const passes = (interval: OperationInterval): boolean => {
      steps++;
      return !isAlreadyPlaced(state, interval) && test(interval);
    };
    const found = intervals.intervalsOpenBetween(state.position, state.position, passes, limit);
    this.#budget.spend(steps);
    return found;
  }

  #actionOf(interval: OperationInterval): RegisterAction {
    return this.hasEnforcedResult(interval) ? interval.requestWithResult : interval.actionWithoutResult;
  }

  #place(state: OrderSearchState, interval: OperationInterval): OrderSearchState | null {
    const isOptional = !this.isRequired(state, interval);
    const action = this.#actionOf(interval);
    // An optional compare-and-set is useful only if it succeeds.
    const effectiveAction = isOptional && action.op === 'cas' ? { ...action, result: true } : action;
    const condition = this.#register.valuesBefore(effectiveAction, state.condition);
    this.#budget.spend(preconditionCost(state.condition));
    if (condition === IMPOSSIBLE || (isOptional && implies(condition, state.condition))) return null;
    if (isOptional && action.op === 'increment' && this.#requiresTooLowNumber(state, condition)) return null;
    const penalty =
      isOptional && this.#isGuess(state, interval)
        ? ASSUMPTION_PENALTIES[action.op === 'cas' ? 'unansweredCas' : 'unanswered']
        : 0;
    return this.#nextState(state, interval, condition, penalty + this.#penaltyForRemoving(state, interval));
  }

  /**
   * Whether the move uses a write that is still open when the history ends, with no result to show that it took effect.
   */
  #isGuess({ position, condition }: OrderSearchState, write: OperationInterval): boolean {
    if (write.returnPosition > 0 || write.callPosition === position) return false;
    if (write.actionWithoutResult.op === 'increment') return !this.readers.incrementOnlyValues.has(condition);
    return !this.readers.byWrite.get(write)?.some(({ sources }) => sources.length === 1);
  }

  /**
   * Returns the penalty for making `write` unavailable to its readers that are not placed yet. The penalty is infinite
   * if one of them has no other possible source.
   */
  #penaltyForRemoving(state: OrderSearchState, write: OperationInterval): number {
    const isUnplaced = (interval: OperationInterval): boolean =>
      interval !== write && interval.callPosition >= state.position && !isAlreadyPlaced(state, interval);
    let penalty = 0;
    for (const { interval, sources, listsAllSources } of this.readers.byWrite.get(write) ?? []) {
      this.#budget.spend(1);
      if (!isUnplaced(interval) || sources.some(isUnplaced)) continue;
      if (listsAllSources) return Infinity;
      penalty = ASSUMPTION_PENALTIES.readerWithoutSource;
    }
    return penalty;
  }

  /** Whether the condition requires a lower number than was observed earlier, with only increments in between. */
  #requiresTooLowNumber(state: OrderSearchState, condition: ValueCondition): boolean {
    const [next] = this.enforcedIntervals.intervalsOpenBetween(
      state.position,
      Infinity,
      (interval) => !isAlreadyPlaced(state, interval),
      1,
    );
    if (!hasOnlyListedValues(condition) || next === undefined) return false;
    if (next.requestWithResult.op !== 'get' && next.requestWithResult.op !== 'increment') return false;
    const observedNumber = Number(next.requestWithResult.result);
    return (
      condition.listedValues.every((value) => Number(value) < observedNumber) &&
      this.#register.writes.hasOnlyIncrementsBetween(state.position, next.callPosition)
    );
  }

  /**
   * Returns the state after placing an interval, or after skipping the next one to close if `placedInterval` is null.
   * Returns null for a dead end.
   */
  #nextState(
    parent: OrderSearchState,
    placedInterval: OperationInterval | null,
    condition: ValueCondition,
    penalty: number,
  ): OrderSearchState | null {
    if (penalty === Infinity) return null;
    this.#budget.spend(STEPS_PER_STATE + parent.placedOpenIntervals.length);
    let { position, placedOpenIntervals } = parent;
    if (placedInterval === null || placedInterval.callPosition === position) {
      let closedCount = 0;
      for (position++; placedOpenIntervals[closedCount]?.callPosition === position; position++) closedCount++;
      if (closedCount > 0) placedOpenIntervals = placedOpenIntervals.slice(closedCount);
    } else
      placedOpenIntervals = placedOpenIntervals.toSpliced(
        insertionIndex(placedOpenIntervals, placedInterval),
        0,
        placedInterval,
      );
    if (!this.#register.writes.canSatisfy(condition, position, placedOpenIntervals)) return null;
    const lastUnconstrainedPosition = condition === ANY_VALUE ? position : parent.lastUnconstrainedPosition;
    return {
      position,
      placedOpenIntervals,
      condition,
      lastUnconstrainedPosition,
      assumptionPenalty: parent.assumptionPenalty + penalty,
      parent,
      placedInterval,
    };
  }
}
