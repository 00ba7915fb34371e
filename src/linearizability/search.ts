/** Best-first search for an order of one key's operations. It can be interrupted and taken up again. */
import type { OperationInterval } from './intervals.ts';
import type { StepBudget } from './budget.ts';
import { addToGroup } from './collections.ts';
import { ANYTHING } from './conditions.ts';
import type { Register } from './register.ts';
import { isTaken, type OrderSearchState, OrderSearchSpace } from './states.ts';

export type OrderSearchOutcome = 'possible' | 'impossible' | 'unknown';

/** A state is compared with at most so many like it. */
const MAX_COMPARED = 64;

interface Task {
  readonly state: OrderSearchState;
  readonly moves: 'plain' | 'other';
}

export class OrderSearch {
  /** The first state that got as far back in time as any; the goal, once that is found. */
  furthest: OrderSearchState;
  readonly space: OrderSearchSpace;
  readonly #budget: StepBudget;
  readonly #caution: number;
  /** A stack of tasks for each rank. */
  readonly #tasks = new Map<number, Task[]>();
  #waiting = 0;
  #bestRank = 0;
  readonly #visited = new Map<number, OrderSearchState[]>();

  /** `caution`: the weight of a state's doubt against its progress. */
  constructor(register: Register, trusted: readonly OperationInterval[], budget: StepBudget, caution = 1) {
    this.#caution = caution;
    this.space = new OrderSearchSpace(register, trusted, budget);
    this.#budget = budget;
    this.furthest = this.space.start;
    this.#push({ state: this.furthest, moves: 'plain' });
  }

  /** Stops with 'unknown' if the budget ends, `patience` steps bring it no further, or it gets beyond `horizon`. */
  run(patience = Infinity, horizon = Infinity): OrderSearchOutcome {
    let leftAtProgress = this.#budget.left;
    while (this.#waiting > 0) {
      const { left } = this.#budget;
      if (left <= 0 || leftAtProgress - left > patience || this.furthest.position > horizon) return 'unknown';
      const task = this.#pop();
      const isGoal = this.space.isGoal(task.state);
      if (isGoal || task.state.position > this.furthest.position) {
        this.furthest = task.state;
        leftAtProgress = left;
      }
      if (isGoal) return 'possible';
      for (const state of this.#expand(task).reverse()) if (state !== null) this.#push({ state, moves: 'plain' });
    }
    return 'impossible';
  }

  /** The order that was found, with the writes that nobody saw put where they do not matter. */
  order(): OperationInterval[] {
    const path: OrderSearchState[] = [];
    for (let state: OrderSearchState | null = this.furthest; state !== null; state = state.parent) path.push(state);
    const taken = new Set(path.map(({ placed }) => placed));
    const unseen = this.space.trusted.all.filter((bar) => !taken.has(bar));
    const order: OperationInterval[] = [];
    // Each goes to the first such place after its call.
    for (const { position, condition, placed } of path) {
      while (condition === ANYTHING && (unseen.at(-1)?.closes ?? -1) >= position) order.push(unseen.pop()!);
      if (placed !== null) order.push(placed);
    }
    return order;
  }

  #expand({ state, moves }: Task): (OrderSearchState | null)[] {
    if (moves === 'other') return this.space.otherMoves(state);
    const free = this.space.freeMove(state);
    if (free !== null) return [free];
    if (!this.#visit(state)) return [];
    this.#push({ state, moves: 'other' });
    return this.space.plainMoves(state);
  }

  /** False if a state that is at least as good has been visited. */
  #visit(state: OrderSearchState): boolean {
    let hash = mixed(mixed(1, state.position), state.condition.id);
    for (const bar of state.taken) if (this.space.observes(bar)) hash = mixed(hash, bar.closes);
    let exact = mixed(hash, state.unseenAt);
    for (const bar of state.taken) exact = mixed(exact, bar.closes);
    for (const key of [hash, exact]) {
      const alike = this.#visited.get(key) ?? [];
      this.#budget.spend(alike.length);
      if (alike.some((other) => this.#dominates(other, state))) return false;
      if (alike.length >= MAX_COMPARED) continue;
      addToGroup(this.#visited, key, state);
      break;
    }
    return true;
  }

  /** Whether `a` owes no more than `b` and has every write to spare that `b` has. */
  #dominates(a: OrderSearchState, b: OrderSearchState): boolean {
    return (
      a.position === b.position &&
      a.condition === b.condition &&
      a.unseenAt >= b.unseenAt &&
      a.taken.every((bar) => isTaken(b, bar)) &&
      b.taken.every((bar) => isTaken(a, bar) || !this.space.isOwed(a, bar))
    );
  }

  #push(task: Task): void {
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

/** Of 30 bits, which the engine keeps without a box. */
const mixed = (hash: number, number: number): number => Math.imul(hash ^ (hash >>> 15) ^ number, 0x9e3779b1) >>> 2;
