/**
 * The methods of the worker that checks a file of client operations (a history) for linearizability.
 *
 * An excerpt is the part of the history that the page shows at one time.
 */
import { checkHistory } from '../../linearizability/check.ts';
import { readHistory } from '../../formats/history-file/reader.ts';
import { readHistoryText } from '../../log-analysis/input/history-text.ts';
import { createRpcHandler } from '../rpc/server.ts';
import type { RpcCall } from '../rpc/types.ts';
import { type CheckedHistory, prepareHistory } from './checked-history.ts';
import type { HistoryCheckApi } from './protocol.ts';

export function createHistoryCheckService(): RpcCall<HistoryCheckApi> {
  let checkedHistory: CheckedHistory | null = null;
  return createRpcHandler<HistoryCheckApi>({
    async checkHistory({ bytes, initialValue }) {
      const text = await readHistoryText(bytes);
      if (typeof text !== 'string') return { type: 'rejected', problem: text };
      const file = readHistory(text, initialValue);
      if (!file.ok) return { type: 'rejected', problem: file };
      checkedHistory = prepareHistory(file, checkHistory(file.operations, { initial: initialValue }), initialValue);
      return { type: 'checked', summary: checkedHistory.summary, excerpt: checkedHistory.firstExcerpt };
    },
    getExcerpt({ query }) {
      if (checkedHistory === null) throw new Error('No history has been checked.');
      return checkedHistory.getExcerpt(query);
    },
  });
}
