/**
 * The units of work of a search. They are plain integers that mean the same in every thread, because they identify a
 * state by the steps that lead to it, and its successors by their fingerprints.
 */

/** Consecutive states of the search's queue, all at the same depth. */
export interface Batch {
  /** The number of steps that lead to each state. */
  readonly depth: number;
  /**
   * For each state: the number of steps that its path shares with the previous state's path, and then the codes of its
   * remaining steps. Consecutive states share most of their path, so most take only a few integers.
   */
  readonly paths: Int32Array;
}

/** The successors of a batch's states, in order. Some successors that an earlier batch had are left out. */
export interface ExpandedBatch {
  /** For each successor: the two halves of its fingerprint, the crashes that it has spent, and the code of its step. */
  readonly successors: Int32Array;
  /** For each state, the offset in `successors` at which its successors end. */
  readonly ends: Int32Array;
  /** The code of the first step that reaches the goal, or null. The expansion ends with that step. */
  readonly goalStep: number | null;
}

export const INTEGERS_PER_SUCCESSOR = 4;
