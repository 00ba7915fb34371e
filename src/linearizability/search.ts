/**
 * A best-first search for a valid order of one key's operations. The search can be paused and resumed.
 *
 * The order is built backward, from the last operation to the first. Each operation is an interval that opens at its
 * return and closes at its call. A move places one interval in the order or skips it, which gives a new state.
 */
import type { OperationInterval } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { addToGroup } from './collections.ts';
import { ANYTHING } from './conditions.ts';
import type { Register } from './register.ts';
import { isTaken, type OrderSearchState, OrderSearchSpace } from './states.ts';

export type OrderSearchOutcome = 'possible' | 'impossible' | 'unknown';

/** The maximum number of visited states in one hash bucket, which limits the comparisons per new state. */
const MAX_BUCKET_SIZE = 64;

interface Task {
  readonly state: OrderSearchState;
  /**
   * Which moves to try from `state`. 'plain' moves place or skip the next interval to close, and are usually enough.
   * 'other' moves are the fallback: they place an interval that closes later.
   */
  readonly moves: 'plain' | 'other';
}

export class OrderSearch {
  /** The state that has gone furthest back in time, or the goal state once it is found. */
  furthestState: OrderSearchState;
  readonly space: OrderSearchSpace;
  readonly #budget: StepBudget;
  readonly #caution: number;
  /** A stack of tasks for each rank. */
  readonly #tasks = new Map<number, Task[]>();
  #waiting = 0;
  #bestRank = 0;
  readonly #visited = new Map<number, OrderSearchState[]>();

  /**
   * @param trusted The operations that must take effect and return their recorded results. All other operations may
   * take effect with any result, or not at all.
   * @param caution The weight of a state's `doubt` when ranking states. `doubt` is a penalty for unlikely assumptions,
   * such as that an unanswered write took effect.
   */
  constructor(register: Register, trusted: readonly OperationInterval[], budget: StepBudget, caution = 1) {
    this.#caution = caution;
    this.space = new OrderSearchSpace(register, trusted, budget);
    this.#budget = budget;
    this.furthestState = this.space.start;
    this.#push({ state: this.furthestState, moves: 'plain' });
  }

  /**
   * Returns 'unknown' if the budget runs out, if `stallLimit` steps bring no progress, or if the search passes the
   * position `horizon`.
   */
  run(stallLimit = Infinity, horizon = Infinity): OrderSearchOutcome {
    let stepsLeftAtProgress = this.#budget.stepsLeft;
    while (this.#waiting > 0) {
      const { stepsLeft } = this.#budget;
      if (stepsLeft <= 0 || stepsLeftAtProgress - stepsLeft > stallLimit || this.furthestState.position > horizon)
        return 'unknown';
      const task = this.#pop();
      const isGoal = this.space.isGoal(task.state);
      if (isGoal || task.state.position > this.furthestState.position) {
        this.furthestState = task.state;
        stepsLeftAtProgress = stepsLeft;
      }
      if (isGoal) return 'possible';
      for (const state of this.#expand(task).reverse()) if (state !== null) this.#push({ state, moves: 'plain' });
    }
    return 'impossible';
  }

  /** Returns the order that was found. Writes that no operation observed are inserted where they affect no result. */
  order(): OperationInterval[] {
    const path: OrderSearchState[] = [];
    for (let state: OrderSearchState | null = this.furthestState; state !== null; state = state.parent)
      path.push(state);
    const placedIntervals = new Set(path.map(({ placedInterval }) => placedInterval));
    const unobservedWrites = this.space.trusted.all.filter((interval) => !placedIntervals.has(interval));
    const order: OperationInterval[] = [];
    // Insert each unobserved write at the first point after its call where the value does not matter.
    for (const { position, condition, placedInterval } of path) {
      while (condition === ANYTHING && (unobservedWrites.at(-1)?.closePosition ?? -1) >= position)
        order.push(unobservedWrites.pop()!);
      if (placedInterval !== null) order.push(placedInterval);
    }
    return order;
  }

  #expand({ state, moves }: Task): (OrderSearchState | null)[] {
    if (moves === 'other') return this.space.otherMoves(state);
    // A free move places a read whose result is already implied. It rules out no order, so no alternative is needed.
    const freeMove = this.space.freeMove(state);
    if (freeMove !== null) return [freeMove];
    if (!this.#visit(state)) return [];
    this.#push({ state, moves: 'other' });
    return this.space.plainMoves(state);
  }

  /** Marks the state as visited. Returns false if a state that is at least as good was already visited. */
  #visit(state: OrderSearchState): boolean {
    // `takenIntervals` are the intervals that are still open but already placed in the order.
    let hash = mixHash(mixHash(1, state.position), state.condition.id);
    for (const interval of state.takenIntervals)
      if (this.space.hasTrustedResult(interval)) hash = mixHash(hash, interval.closePosition);
    let exactHash = mixHash(hash, state.lastUnconstrainedPosition);
    for (const interval of state.takenIntervals) exactHash = mixHash(exactHash, interval.closePosition);
    for (const key of [hash, exactHash]) {
      const similarStates = this.#visited.get(key) ?? [];
      this.#budget.spend(similarStates.length);
      if (similarStates.some((other) => this.#dominates(other, state))) return false;
      if (similarStates.length >= MAX_BUCKET_SIZE) continue;
      addToGroup(this.#visited, key, state);
      break;
    }
    return true;
  }

  /**
   * Whether `a` is at least as good as `b`, so that `b` need not be explored. An interval is "taken" if it is still open
   * but already placed in the order. `a` must not have used up an interval that is still available to `b`, and `a`
   * must have placed every interval that `b` has taken, except those that are optional for `a`.
   */
  #dominates(a: OrderSearchState, b: OrderSearchState): boolean {
    return (
      a.position === b.position &&
      a.condition === b.condition &&
      a.lastUnconstrainedPosition >= b.lastUnconstrainedPosition &&
      a.takenIntervals.every((interval) => isTaken(b, interval)) &&
      b.takenIntervals.every((interval) => isTaken(a, interval) || !this.space.isRequired(a, interval))
    );
  }

  #push(task: Task): void {
    // Higher ranks are explored first: progress raises the rank, and unlikely assumptions (`doubt`) lower it.
    const rank = task.state.position - this.#caution * task.state.doubt;
    addToGroup(this.#tasks, rank, task);
    this.#bestRank = Math.max(this.#bestRank, rank);
    this.#waiting++;
  }

  #pop(): Task {
    this.#waiting--;
    for (; ; this.#bestRank--) {
      const task = this.#tasks.get(this.#bestRank)?.pop();
      if (task !== undefined) return task;
      this.#budget.spend(1);
    }
  }
}

/** Returns a 30-bit hash, which JavaScript engines can store without allocating. */
const mixHash = (hash: number, number: number): number => Math.imul(hash ^ (hash >>> 15) ^ number, 0x9e3779b1) >>> 2;
