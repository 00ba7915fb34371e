/** A history as a file: one operation a line, as JSON. */
import type { Operation } from './types.ts';

/** In the order in which they are written. */
export const FIELDS: string[] = ['client', 'op', 'key', 'value', 'from', 'to', 'result', 'call', 'return'];

export const writeHistory = (history: readonly Operation[]): string =>
  history.map((operation) => `${JSON.stringify(operation, FIELDS)}\n`).join('');
