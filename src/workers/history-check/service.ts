/**
 * The methods of the worker that checks a history file.
 *
 * An excerpt is the part of the history that the page shows at one time.
 */
import { checkHistory } from '../../linearizability/check.ts';
import type { RegisterValue, LinearizabilityVerdict } from '../../linearizability/types.ts';
import { decodeText } from '../../formats/scenario/file/encoding.ts';
import { createExcerptReader, type HistoryExcerpt, type ExcerptQuery } from '../../formats/history-file/excerpt.ts';
import { readHistory } from '../../formats/history-file/reader.ts';
import {
  describeSize,
  explainConflict,
  sourcePositionOf,
  suggestInitialValue,
} from '../../formats/history-file/report.ts';
import type { HistoryFile } from '../../formats/history-file/types.ts';
import { createRpcHandler } from '../rpc/server.ts';
import type { RpcCall } from '../rpc/types.ts';
import type { HistoryCheckApi, HistoryCheckSummary } from './protocol.ts';

const MAX_KEYS = 200;

export function createHistoryCheckService(): RpcCall<HistoryCheckApi> {
  let getExcerpt: ((query: ExcerptQuery) => HistoryExcerpt) | null = null;
  return createRpcHandler<HistoryCheckApi>({
    checkHistory({ bytes, initialValue }) {
      const decoded = decodeText(bytes);
      if (!decoded.ok) return { type: 'rejected', problem: { ...decoded.problem, source: '' } };
      const file = readHistory(decoded.text, initialValue);
      if (!file.ok) return { type: 'rejected', problem: file };
      const verdict = checkHistory(file.operations, { initial: initialValue });
      getExcerpt = createExcerptReader(file, verdict);
      const summary = summarize(file, verdict, initialValue);
      const scope = verdict.kind === 'notLinearizable' ? 'conflict' : 'all';
      return { type: 'checked', summary, excerpt: getExcerpt({ scope, key: summary.failedKey, start: null }) };
    },
    getExcerpt({ query }) {
      if (getExcerpt === null) throw new Error('No history has been checked.');
      return getExcerpt(query);
    },
  });
}

function failedKeyOf(verdict: LinearizabilityVerdict): string | null {
  if (verdict.kind === 'linearizable') return null;
  return verdict.kind === 'undecided' ? verdict.key : verdict.conflict.key;
}

function summarize(
  file: HistoryFile,
  verdict: LinearizabilityVerdict,
  initialValue: RegisterValue,
): HistoryCheckSummary {
  const conflict = verdict.kind === 'notLinearizable' ? verdict.conflict : null;
  const keys = new Set<string>();
  for (const { key } of file.operations) if (keys.size < MAX_KEYS) keys.add(key);
  const failedKey = failedKeyOf(verdict);
  if (failedKey !== null) keys.add(failedKey);
  const explanation = conflict === null ? [] : explainConflict(file, conflict);
  if (verdict.kind === 'undecided')
    explanation.push(`The search stopped at line ${sourcePositionOf(file, verdict.stuckOperationIndex)}.`);
  return {
    verdict: verdict.kind,
    sizeText: describeSize(file),
    explanation,
    conflictSize: conflict?.operations.length ?? 0,
    failedKey: keys.size > 1 ? failedKey : null,
    suggestedInitial: conflict !== null && initialValue === null ? suggestInitialValue(file, conflict) : null,
    warnings: [...file.warnings],
    keys: [...keys],
  };
}
