/** Work is counted in steps, not in time, so that a history has the same verdict on every machine. */
export class Budget {
  left: number;
  readonly #whole: Budget | undefined;

  constructor(steps: number, whole?: Budget) {
    this.left = steps;
    this.#whole = whole;
  }

  spend(steps: number): void {
    this.left -= steps;
    this.#whole?.spend(steps);
  }

  /** At most so many of the steps that are left. What the part does not spend stays here. */
  part(steps: number): Budget {
    return new Budget(Math.min(steps, this.left), this);
  }
}

/** The search keeps the states that it has seen, so a longer one could run out of memory. */
export const MOST_STEPS = 200_000_000;

export const defaultBudget = (operations: number): number => Math.min(50_000_000 + 500 * operations, MOST_STEPS);
