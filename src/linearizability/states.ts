/**
 * The states of the search and the moves between them. The search builds an order backward, from the last operation to
 * the first.
 */
import { type OperationInterval, IntervalIndex, byClosing } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { firstWhere } from './collections.ts';
import { ANYTHING, type ValueCondition, holdsForValue, implies, stepsFor, IMPOSSIBLE } from './conditions.ts';
import { isReadOnly, matchesRecordedResult } from './model.ts';
import { ReaderIndex } from './readers.ts';
import type { Register } from './register.ts';
import type { RegisterAction } from './types.ts';

export interface OrderSearchState {
  /** Every interval that closes before this position has been placed or skipped. */
  readonly position: number;
  /** The intervals that are still open but already placed in the order, sorted by `closePosition`. */
  readonly takenIntervals: readonly OperationInterval[];
  /** The values that the key can have at this point for the order so far to produce its results. */
  readonly condition: ValueCondition;
  /**
   * The most recent position at which any value was allowed. A write that was open there can be placed there without
   * affecting a result.
   */
  readonly lastUnconstrainedPosition: number;
  /** A penalty for the unlikely assumptions in the order so far, such as that an unanswered write took effect. */
  readonly doubt: number;
  readonly parent: OrderSearchState | null;
  /** The interval that the move from `parent` added to the front of the order, if any. */
  readonly placedInterval: OperationInterval | null;
}

/** One step is the cost of examining one interval. Creating a state costs about this many steps. */
const STEPS_PER_STATE = 20;
/** Penalties, in positions: the search backtracks this far to find a likelier order before it accepts the move. */
const DOUBT_PENALTIES = {
  unanswered: 16,
  // A compare-and-set fits in fewer places than a put, so prefer to use it first.
  unansweredCas: 10,
  readerLeftBehind: 48,
};

/** Whether the interval is still open in this state but already placed in the order. */
export const isTaken = ({ takenIntervals }: OrderSearchState, interval: OperationInterval): boolean =>
  takenIntervals[placeAmong(takenIntervals, interval)] === interval;
const placeAmong = (intervals: readonly OperationInterval[], { closePosition }: OperationInterval): number =>
  firstWhere(intervals.length, (i) => intervals[i]!.closePosition >= closePosition);

/**
 * The search space for one key. Trusted operations must take effect and return their recorded results. All other
 * operations may take effect with any result, or not at all. A "spare" write is one that the order can do without.
 */
export class OrderSearchSpace {
  readonly start: OrderSearchState;
  /** The operations that must take effect and return their recorded results. */
  readonly trusted: IntervalIndex;
  readonly #isTrusted: ReadonlySet<OperationInterval>;
  readonly #reads: IntervalIndex;
  readonly readers: ReaderIndex;
  readonly #register: Register;
  readonly #budget: StepBudget;

  constructor(register: Register, trusted: readonly OperationInterval[], budget: StepBudget) {
    this.trusted = new IntervalIndex(trusted.toSorted(byClosing));
    this.#isTrusted = new Set(this.trusted.all);
    this.#reads = new IntervalIndex(this.trusted.all.filter(({ answer }) => isReadOnly(answer)));
    this.readers = new ReaderIndex(register, this.#isTrusted, budget);
    this.#register = register;
    this.#budget = budget;
    budget.spend(STEPS_PER_STATE * (1 + trusted.length));
    const position = trusted.reduce(
      (first, { openPosition }) => Math.min(first, openPosition),
      register.intervals.length,
    );
    this.start = {
      position,
      takenIntervals: [],
      condition: ANYTHING,
      lastUnconstrainedPosition: position,
      doubt: 0,
      parent: null,
      placedInterval: null,
    };
  }

  isGoal({ position, condition }: OrderSearchState): boolean {
    return (
      position > (this.trusted.all.at(-1)?.closePosition ?? -1) && holdsForValue(condition, this.#register.initial)
    );
  }

  /** Whether the interval is trusted and has a result. */
  hasTrustedResult(interval: OperationInterval): boolean {
    return interval.answer !== interval.request && this.#isTrusted.has(interval);
  }

  /** Whether the interval must be placed before it closes. */
  isRequired(state: OrderSearchState, interval: OperationInterval): boolean {
    return (
      (interval.answer !== interval.request || interval.openPosition > state.lastUnconstrainedPosition) &&
      this.#isTrusted.has(interval)
    );
  }

  /**
   * Places a read whose result the current condition already implies, if there is one. No other move can be better.
   */
  freeMove(state: OrderSearchState): OrderSearchState | null {
    const { condition } = state;
    if (condition === ANYTHING) return null;
    const isImplied = ({ answer }: OperationInterval): boolean =>
      condition.rule === null
        ? condition.listedValues.every((value) => matchesRecordedResult(answer, value))
        : answer.op !== 'get' && this.#register.precondition(answer, condition) === condition;
    const [read] = this.#available(state, this.#reads, isImplied, 1);
    return read === undefined ? null : this.#next(state, read, condition, 0);
  }

  /** Returns the moves that place or skip the next interval to close, best first. These moves are usually enough. */
  plainMoves(state: OrderSearchState): (OrderSearchState | null)[] {
    const interval = this.#register.intervals[state.position];
    if (interval === undefined) return [];
    const placingMove = this.#take(state, interval);
    if (this.isRequired(state, interval)) return [placingMove];
    return [placingMove, this.#next(state, null, state.condition, this.#doubtWithout(state, interval))];
  }

  /** Returns the moves that place an interval early. Among equivalent intervals, only the first to close is tried. */
  otherMoves(state: OrderSearchState): (OrderSearchState | null)[] {
    const closingInterval = this.#register.intervals[state.position];
    // If the next interval to close is a get whose result is ignored, every other move can wait.
    if (
      closingInterval === undefined ||
      (closingInterval.request.op === 'get' && !this.hasTrustedResult(closingInterval))
    )
      return [];
    const requiredIntervals = this.#available(state, this.trusted, (interval) => this.isRequired(state, interval));
    const triedActions = new Set<RegisterAction>();
    const coveredActions = new Set<RegisterAction>();
    const moves: (OrderSearchState | null)[] = [];
    for (const interval of [...requiredIntervals, ...this.#spareWrites(state)].sort(byClosing)) {
      const action = this.#actionOf(interval);
      const isOwed = this.isRequired(state, interval);
      if ((isOwed ? coveredActions : triedActions).has(action)) continue;
      triedActions.add(action);
      // A spare write cannot replace an equivalent required one, unless it is a put, which overwrites the required one.
      if (isOwed || action.op === 'put') coveredActions.add(action);
      if (interval.closePosition > state.position) moves.push(this.#take(state, interval));
    }
    return moves;
  }

  /** Returns the optional writes that could satisfy the condition. */
  #spareWrites(state: OrderSearchState): OperationInterval[] {
    const { writes } = this.#register;
    const isSpare = (interval: OperationInterval): boolean => !this.isRequired(state, interval);
    if (state.condition === ANYTHING) return [];
    if (state.condition.rule !== null) return this.#available(state, writes.all, isSpare);
    return writes.sourcesOf(state.condition).flatMap((equalWrites) => this.#available(state, equalWrites, isSpare, 1));
  }

  #available(
    state: OrderSearchState,
    intervals: IntervalIndex,
    test: (interval: OperationInterval) => boolean,
    limit?: number,
  ): OperationInterval[] {
    let steps = 1;
    const passes = (interval: OperationInterval): boolean => {
      steps++;
      return !isTaken(state, interval) && test(interval);
    };
    const found = intervals.openBetween(state.position, state.position, passes, limit);
    this.#budget.spend(steps);
    return found;
  }

  #actionOf(interval: OperationInterval): RegisterAction {
    return this.hasTrustedResult(interval) ? interval.answer : interval.request;
  }

  #take(state: OrderSearchState, interval: OperationInterval): OrderSearchState | null {
    const isSpare = !this.isRequired(state, interval);
    const action = this.#actionOf(interval);
    // A spare compare-and-set is useful only if it succeeds.
    const effectiveAction = isSpare && action.op === 'cas' ? { ...action, result: true } : action;
    const condition = this.#register.precondition(effectiveAction, state.condition);
    this.#budget.spend(stepsFor(state.condition));
    if (condition === IMPOSSIBLE || (isSpare && implies(condition, state.condition))) return null;
    if (isSpare && action.op === 'increment' && this.#isTooLow(state, condition)) return null;
    const doubt =
      isSpare && this.#isGuess(state, interval)
        ? DOUBT_PENALTIES[action.op === 'cas' ? 'unansweredCas' : 'unanswered']
        : 0;
    return this.#next(state, interval, condition, doubt + this.#doubtWithout(state, interval));
  }

  /**
   * Whether the move uses a write that is still open when the history ends, with no result to show that it took effect.
   */
  #isGuess({ position, condition }: OrderSearchState, write: OperationInterval): boolean {
    if (write.openPosition > 0 || write.closePosition === position) return false;
    if (write.request.op === 'increment') return !this.readers.incrementOnlyValues.has(condition);
    return !this.readers.byWrite.get(write)?.some(({ sources }) => sources.length === 1);
  }

  /**
   * Returns the penalty for making `write` unavailable to its readers that are not placed yet. The penalty is infinite
   * if one of them has no other possible source.
   */
  #doubtWithout(state: OrderSearchState, write: OperationInterval): number {
    const isUnplaced = (interval: OperationInterval): boolean =>
      interval !== write && interval.closePosition >= state.position && !isTaken(state, interval);
    let doubt = 0;
    for (const { interval, sources, listsAllSources } of this.readers.byWrite.get(write) ?? []) {
      this.#budget.spend(1);
      if (!isUnplaced(interval) || sources.some(isUnplaced)) continue;
      if (listsAllSources) return Infinity;
      doubt = DOUBT_PENALTIES.readerLeftBehind;
    }
    return doubt;
  }

  /** Whether the condition requires a lower number than was observed earlier, with only increments in between. */
  #isTooLow(state: OrderSearchState, { rule, listedValues }: ValueCondition): boolean {
    const [next] = this.trusted.openBetween(state.position, Infinity, (interval) => !isTaken(state, interval), 1);
    if (rule !== null || next === undefined) return false;
    if (next.answer.op !== 'get' && next.answer.op !== 'increment') return false;
    const observedNumber = Number(next.answer.result);
    return (
      listedValues.every((value) => Number(value) < observedNumber) &&
      this.#register.writes.onlyIncrement(state.position, next.closePosition)
    );
  }

  /**
   * Returns the state after placing an interval, or after skipping the next one to close if `placedInterval` is null.
   * Returns null for a dead end.
   */
  #next(
    parent: OrderSearchState,
    placedInterval: OperationInterval | null,
    condition: ValueCondition,
    doubt: number,
  ): OrderSearchState | null {
    if (doubt === Infinity) return null;
    this.#budget.spend(STEPS_PER_STATE + parent.takenIntervals.length);
    let { position, takenIntervals } = parent;
    if (placedInterval === null || placedInterval.closePosition === position) {
      let closedCount = 0;
      for (position++; takenIntervals[closedCount]?.closePosition === position; position++) closedCount++;
      if (closedCount > 0) takenIntervals = takenIntervals.slice(closedCount);
    } else takenIntervals = takenIntervals.toSpliced(placeAmong(takenIntervals, placedInterval), 0, placedInterval);
    if (!this.#register.writes.canReach(condition, position, takenIntervals)) return null;
    const lastUnconstrainedPosition = condition === ANYTHING ? position : parent.lastUnconstrainedPosition;
    return {
      position,
      takenIntervals,
      condition,
      lastUnconstrainedPosition,
      doubt: parent.doubt + doubt,
      parent,
      placedInterval,
    };
  }
}
