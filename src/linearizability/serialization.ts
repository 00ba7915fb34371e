/** A history as a file: one operation a line, as JSON. */
import type { HistoryOperation } from './types.ts';

/** In the order in which they are written. */
export const HISTORY_FIELDS: string[] = ['client', 'op', 'key', 'value', 'from', 'to', 'result', 'call', 'return'];

export const serializeHistory = (history: readonly HistoryOperation[]): string =>
  history.map((operation) => `${JSON.stringify(operation, HISTORY_FIELDS)}\n`).join('');
