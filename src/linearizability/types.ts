/** What clients saw, and what the checker says about it. */

/** Null: the key has no value. */
export type RegisterValue = string | null;

/** What was asked of one key, and the answer if it is known. */
export type RegisterAction =
  | { readonly op: 'get'; readonly result?: RegisterValue }
  | { readonly op: 'put'; readonly value: RegisterValue }
  | { readonly op: 'append'; readonly value: string }
  | { readonly op: 'cas'; readonly from: RegisterValue; readonly to: RegisterValue; readonly result?: boolean }
  /** Answers the old value; '' or null if there was none. */
  | { readonly op: 'delete'; readonly result?: RegisterValue }
  /** Answers the new value, or 'not a number'. */
  | { readonly op: 'increment'; readonly result?: string };

/** One line of a history file. */
export type HistoryOperation = RegisterAction & {
  readonly client: number | string;
  readonly key: string;
  readonly call: number;
  /** Not before `call`. Without it the operation takes effect at any time after its call, or never. */
  readonly return?: number;
};

export interface LinearizabilityOptions {
  /** The value of keys that nobody has written; none by default. */
  readonly initial?: RegisterValue;
  /** The most steps to spend on the verdict. Explaining a conflict may take as many again. */
  readonly budget?: number;
}

/** Why no order exists. Each number is an index into the history. */
export type Anomaly =
  /** `write` was answered before `read` was called, yet `read` saw an older value. */
  | { readonly kind: 'staleRead'; readonly read: number; readonly write: number }
  /** The get `earlier` was answered before `read` was called, yet `read` saw an older value. */
  | { readonly kind: 'backInTime'; readonly read: number; readonly earlier: number }
  /** The answer of `read` fits if `write` took effect twice. An increment can be both. */
  | { readonly kind: 'executedTwice'; readonly read: number; readonly write: number }
  /** No choice among the writes called until then leads to the answer of `read`. */
  | { readonly kind: 'neverWritten'; readonly read: number }
  | { readonly kind: 'other' };

export type HistoryConflict = Anomaly & {
  readonly key: string;
  /**
   * In the order of their returns. These answers cannot all be right, whichever of the other operations took effect
   * between their calls and returns, and whatever those answered.
   */
  readonly operations: readonly number[];
  /** Writes that contradict nothing, but show where the values that were seen came from. */
  readonly background: readonly number[];
  /** Whether each of `operations` was proved necessary. False if the budget did not suffice for that. */
  readonly minimal: boolean;
};

/** For each operation the time at which it can have taken effect; null if it is left out or has no known place. */
export type LinearizationPoints = readonly (number | null)[];

export type LinearizabilityVerdict = { readonly points: LinearizationPoints } & (
  | { readonly kind: 'linearizable'; readonly order: readonly number[] }
  | { readonly kind: 'notLinearizable'; readonly conflict: HistoryConflict }
  /** The budget ran out on `key` at the operation `at`, at whose call `open` operations could still take effect. */
  | { readonly kind: 'undecided'; readonly key: string; readonly at: number; readonly open: number }
);
