/**
 * The methods of the worker that checks a history file.
 *
 * An excerpt is the part of the history that the page shows at one time.
 */
import { checkHistory } from '../../linearizability/check.ts';
import { decodeText } from '../../formats/scenario/file/encoding.ts';
import { readHistory } from '../../formats/history-file/reader.ts';
import { createRpcHandler } from '../rpc/server.ts';
import type { RpcCall } from '../rpc/types.ts';
import { type CheckedHistory, prepareHistory } from './checked-history.ts';
import type { HistoryCheckApi } from './protocol.ts';

export function createHistoryCheckService(): RpcCall<HistoryCheckApi> {
  let checked: CheckedHistory | null = null;
  return createRpcHandler<HistoryCheckApi>({
    checkHistory({ bytes, initialValue }) {
      const decoded = decodeText(bytes);
      if (!decoded.ok) return { type: 'rejected', problem: { ...decoded.problem, source: '' } };
      const file = readHistory(decoded.text, initialValue);
      if (!file.ok) return { type: 'rejected', problem: file };
      checked = prepareHistory(file, checkHistory(file.operations, { initial: initialValue }), initialValue);
      return { type: 'checked', summary: checked.summary, excerpt: checked.firstExcerpt };
    },
    getExcerpt({ query }) {
      if (checked === null) throw new Error('No history has been checked.');
      return checked.getExcerpt(query);
    },
  });
}
