/** The worker's side of checking a history file. The history stays in the worker; the page gets bounded excerpts. */
import { checkHistory } from '../../linearizability/check.ts';
import type { RegisterValue, LinearizabilityVerdict } from '../../linearizability/types.ts';
import { decodeText } from '../../formats/scenario/file/encoding.ts';
import { createExcerpts, type HistoryExcerpt, type ExcerptQuery } from '../../formats/history-file/excerpt.ts';
import { readHistory } from '../../formats/history-file/reader.ts';
import { describeSize, explainConflict, positionOf, suggestInitial } from '../../formats/history-file/report.ts';
import type { HistoryFile, HistoryProblem } from '../../formats/history-file/types.ts';

export type HistoryCheckRequest =
  | { readonly type: 'check'; readonly bytes: Uint8Array; readonly initial: RegisterValue }
  | { readonly type: 'excerpt'; readonly query: ExcerptQuery };

export interface HistoryCheckSummary {
  readonly verdict: LinearizabilityVerdict['kind'];
  /** "4 operations on 1 key" */
  readonly size: string;
  /** Sentences about the conflict, or about where the search stopped. */
  readonly explanation: readonly string[];
  readonly conflictSize: number;
  /** The key on which the check failed or stopped; null if there is none, or if the history has only one key. */
  readonly failedKey: string | null;
  readonly suggestedInitial: RegisterValue;
  readonly warnings: readonly (readonly [warning: string, line: number])[];
  /** The keys to choose from: the first ones in the file, and the one with the conflict. */
  readonly keys: readonly string[];
}

export type HistoryCheckResponse =
  | { readonly type: 'rejected'; readonly problem: HistoryProblem }
  | { readonly type: 'checked'; readonly summary: HistoryCheckSummary; readonly excerpt: HistoryExcerpt }
  | { readonly type: 'excerpt'; readonly excerpt: HistoryExcerpt };

const MAX_KEYS = 200;

export function createHistoryCheckHandler(): (request: HistoryCheckRequest) => HistoryCheckResponse {
  let getExcerpt: ((query: ExcerptQuery) => HistoryExcerpt) | null = null;
  return (request) => {
    if (request.type === 'excerpt') {
      if (getExcerpt === null) throw new Error('No history has been checked.');
      return { type: 'excerpt', excerpt: getExcerpt(request.query) };
    }
    const { bytes, initial } = request;
    const decoded = decodeText(bytes);
    if (!decoded.ok) return { type: 'rejected', problem: { ...decoded.problem, source: '' } };
    const file = readHistory(decoded.text, initial);
    if (!file.ok) return { type: 'rejected', problem: file };
    const verdict = checkHistory(file.operations, { initial });
    getExcerpt = createExcerpts(file, verdict);
    const summary = summarize(file, verdict, initial);
    const scope = verdict.kind === 'notLinearizable' ? 'conflict' : 'all';
    return { type: 'checked', summary, excerpt: getExcerpt({ scope, key: summary.failedKey, start: null }) };
  };
}

function failedKeyOf(verdict: LinearizabilityVerdict): string | null {
  if (verdict.kind === 'linearizable') return null;
  return verdict.kind === 'undecided' ? verdict.key : verdict.conflict.key;
}

function summarize(file: HistoryFile, verdict: LinearizabilityVerdict, initial: RegisterValue): HistoryCheckSummary {
  const conflict = verdict.kind === 'notLinearizable' ? verdict.conflict : null;
  const keys = new Set<string>();
  for (const { key } of file.operations) if (keys.size < MAX_KEYS) keys.add(key);
  const failedKey = failedKeyOf(verdict);
  if (failedKey !== null) keys.add(failedKey);
  const explanation = conflict === null ? [] : explainConflict(file, conflict);
  if (verdict.kind === 'undecided') explanation.push(`The search stopped at line ${positionOf(file, verdict.at)}.`);
  return {
    verdict: verdict.kind,
    size: describeSize(file),
    explanation,
    conflictSize: conflict?.operations.length ?? 0,
    failedKey: keys.size > 1 ? failedKey : null,
    suggestedInitial: conflict !== null && initial === null ? suggestInitial(file, conflict) : null,
    warnings: [...file.warnings],
    keys: [...keys],
  };
}
