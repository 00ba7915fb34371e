/** Reads a history file: one operation a line, as JSON, in any order. */
import { BadLine, Fields } from './fields.ts';
import { clockFor, compareNumerals } from './numbers.ts';
import type { Action, Operation } from './types.ts';
import { FIELDS } from './write.ts';

export interface HistoryFile {
  readonly operations: readonly Operation[];
  /** For each operation the number of its line, from 1. */
  readonly lines: readonly number[];
  /** What was ignored although it may have been meant to count, each with the first line that has it. */
  readonly warnings: ReadonlyMap<string, number>;
}

export type ReadHistory =
  | ({ readonly ok: true } & HistoryFile)
  | { readonly ok: false; readonly line: number; readonly problem: string };

/** An operation whose times are still as they were written. */
interface Row {
  readonly line: number;
  readonly untimed: Action & Pick<Operation, 'client' | 'key'>;
  readonly call: string;
  readonly end: string | null;
}

export function readHistory(text: string): ReadHistory {
  const rows: Row[] = [];
  const warnings = new Map<string, number>();
  for (const [i, content] of text.split('\n').entries()) {
    if (content.trim() === '') continue;
    try {
      const fields = new Fields(content.trim());
      rows.push(rowOf(fields, i + 1));
      for (const warning of warningsOf(fields)) if (!warnings.has(warning)) warnings.set(warning, i + 1);
    } catch (error) {
      if (!(error instanceof BadLine)) throw error;
      return { ok: false, line: i + 1, problem: error.message };
    }
  }
  const timeOf = clockFor(rows.flatMap(({ call, end }) => [call, end ?? call]));
  const operations = rows.map(({ untimed, call, end }): Operation => ({
    call: timeOf(call),
    ...(end !== null && { return: timeOf(end) }),
    ...untimed,
  }));
  return { ok: true, operations, lines: rows.map(({ line }) => line), warnings };
}

function rowOf(fields: Fields, line: number): Row {
  const action = actionOf(fields);
  const key = fields.text('key');
  const named = fields.raw('client');
  const client = typeof named === 'number' ? named : fields.text('client');
  const call = fields.numeral('call');
  const end = fields.raw('return') == null ? null : fields.numeral('return');
  if (end !== null && compareNumerals(end, call) < 0) {
    throw new BadLine(`“return” (${end}) is before “call” (${call}). Leave it out if there was no answer.`);
  }
  return { line, untimed: { client, key, ...action }, call, end };
}

function actionOf(fields: Fields): Action {
  const op = fields.word('op', ['get', 'put', 'append', 'cas', 'delete', 'increment']);
  const result = fields.raw('result');
  switch (op) {
    case 'get':
    case 'delete':
      return result === undefined ? { op } : { op, result: fields.value('result') };
    case 'put':
      return { op, value: fields.value('value') };
    case 'append':
      return { op, value: fields.text('value') };
    case 'cas': {
      const request = { op, from: fields.value('from'), to: fields.value('to') };
      return result == null ? request : { ...request, result: fields.word('result', ['true', 'false']) === 'true' };
    }
    case 'increment':
      return result == null ? { op } : { op, result: fields.text('result') };
  }
}

/** An answer in the wrong field reads as no answer, and would let a wrong history pass in silence. */
function warningsOf(fields: Fields): string[] {
  const warnings = fields.names
    .filter((name) => !FIELDS.includes(name))
    .map((name) => `The field ${JSON.stringify(name)} is ignored.`);
  const { op } = actionOf(fields);
  const result = fields.raw('result');
  if (result != null && fields.raw('return') == null) warnings.push('A “result” without “return” is ignored.');
  if (op === 'get' && result === undefined && fields.raw('value') != null) {
    warnings.push('The “value” of a get is ignored. What it read belongs in “result”.');
  }
  if ((op === 'put' || op === 'append') && result === false) {
    warnings.push('The “result” of a put or an append is ignored. Leave out writes that certainly failed.');
  }
  return warnings;
}
