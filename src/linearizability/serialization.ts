/** Writes a history as JSON Lines, with one operation per line. */
import type { HistoryOperation } from './types.ts';

/** The fields of an operation, in output order. */
export const HISTORY_FIELDS: string[] = ['client', 'op', 'key', 'value', 'from', 'to', 'result', 'call', 'return'];

export const serializeHistory = (history: readonly HistoryOperation[]): string =>
  history.map((operation) => `${JSON.stringify(operation, HISTORY_FIELDS)}\n`).join('');
