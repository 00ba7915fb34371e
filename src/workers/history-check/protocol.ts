/**
 * The API of the worker that checks a file of client operations (a history) for linearizability. The history stays in
 * the worker, and the page gets bounded excerpts.
 */
import type { ExcerptQuery, HistoryExcerpt } from '../../formats/history-file/excerpt.ts';
import type { HistoryProblem } from '../../formats/history-file/types.ts';
import type { LinearizabilityVerdict, RegisterValue } from '../../linearizability/types.ts';

export interface HistoryCheckApi {
  checkHistory(params: { readonly bytes: Uint8Array; readonly initialValue: RegisterValue }): HistoryCheckOutcome;
  /** Returns another part of the history that was last checked. */
  getExcerpt(params: { readonly query: ExcerptQuery }): HistoryExcerpt;
}

export type HistoryCheckOutcome =
  | { readonly type: 'rejected'; readonly problem: HistoryProblem }
  | { readonly type: 'checked'; readonly summary: HistoryCheckSummary; readonly excerpt: HistoryExcerpt };

export interface HistoryCheckSummary {
  readonly verdict: LinearizabilityVerdict['kind'];
  /** For example, "4 operations on 1 key". */
  readonly sizeText: string;
  /** Sentences about the conflict, or about where the search stopped. */
  readonly explanation: readonly string[];
  /** The number of operations in the conflict: those that no sequential order explains. It is 0 if there is none. */
  readonly conflictSize: number;
  /** The key on which the check failed or stopped; null if there is none, or if the history has only one key. */
  readonly failedKey: string | null;
  /** An initial value that might resolve the conflict; null if there is none. */
  readonly suggestedInitialValue: RegisterValue;
  readonly warnings: readonly (readonly [warning: string, line: number])[];
  /** The keys to choose from: the first ones in the file, and the one with the conflict. */
  readonly keys: readonly string[];
}
