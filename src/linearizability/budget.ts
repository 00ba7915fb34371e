/** Work is counted in steps, not in time, so that a history has the same verdict on every machine. */
export class StepBudget {
  left: number;
  readonly #whole: StepBudget | undefined;

  constructor(steps: number, whole?: StepBudget) {
    this.left = steps;
    this.#whole = whole;
  }

  spend(steps: number): void {
    this.left -= steps;
    this.#whole?.spend(steps);
  }

  /** At most so many of the steps that are left. What the part does not spend stays here. */
  part(steps: number): StepBudget {
    return new StepBudget(Math.min(steps, this.left), this);
  }
}

/** The search keeps the states that it has seen, so a longer one could run out of memory. */
export const MAX_STEPS = 200_000_000;

export const defaultBudget = (operations: number): number => Math.min(50_000_000 + 500 * operations, MAX_STEPS);
