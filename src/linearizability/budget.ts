/** Limits work in steps rather than time, so that a history gets the same result on every machine. */
export class StepBudget {
  stepsLeft: number;
  readonly #parent: StepBudget | undefined;

  constructor(steps: number, parent?: StepBudget) {
    this.stepsLeft = steps;
    this.#parent = parent;
  }

  spend(steps: number): void {
    this.stepsLeft -= steps;
    this.#parent?.spend(steps);
  }

  /** Returns a sub-budget of at most `steps` steps. Steps spent from it are also deducted from this budget. */
  subBudget(steps: number): StepBudget {
    return new StepBudget(Math.min(steps, this.stepsLeft), this);
  }
}

/** The search stores every visited state, so a longer search could run out of memory. */
export const MAX_STEPS = 200_000_000;

const BASE_STEPS = 50_000_000;
const STEPS_PER_OPERATION = 500;

export const defaultBudget = (operations: number): number =>
  Math.min(BASE_STEPS + STEPS_PER_OPERATION * operations, MAX_STEPS);
