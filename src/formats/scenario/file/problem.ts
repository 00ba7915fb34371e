/** An error in the text of a scenario, with its location. */
export interface TextProblem {
  /** 1-based, or 0 if the problem concerns the whole file. */
  readonly line: number;
  readonly column: number;
  /** A path such as `steps[3].server`, or '' for the whole file. */
  readonly path: string;
  /** A message that says what is wrong and what is allowed. */
  readonly problem: string;
}
