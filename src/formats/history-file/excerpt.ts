/** A bounded part of a checked history, as plain data that a page can draw. */
import type { HistoryOperation, RegisterValue, LinearizabilityVerdict } from '../../linearizability/types.ts';
import { REGISTER_KEY } from './jepsen.ts';
import { positionOf, quoteSource } from './report.ts';
import type { HistoryFile } from './types.ts';

export interface ExcerptOperation {
  /** Its index in the history. */
  readonly id: number;
  readonly client: string;
  /** Such as "put x = 1". */
  readonly label: string;
  /** Its line in the file, and the text there. */
  readonly position: string;
  readonly source: string;
  readonly call: number;
  /** Null if the outcome is unknown. */
  readonly return: number | null;
  /** Its place in the linearization order, from 1; 0 if it has none. */
  readonly orderNumber: number;
  /** Its place in the conflict, from 1; 0 if it is not part of one. */
  readonly conflictNumber: number;
}

export interface ExcerptQuery {
  /** `conflict` selects only the conflict and the writes whose values it saw. */
  readonly scope: 'all' | 'conflict';
  /** Null selects all keys. */
  readonly key: string | null;
  /** How many operations to skip. Null selects the part with the conflict, or otherwise the first part. */
  readonly start: number | null;
}

export interface HistoryExcerpt {
  readonly scope: ExcerptQuery['scope'];
  readonly key: string | null;
  /** The excerpt covers operations `start` to `end` (exclusive) of the `total` that match the scope and the key. */
  readonly start: number;
  readonly end: number;
  readonly total: number;
  /** The offsets of the neighboring parts; null where there is none. */
  readonly previous: number | null;
  readonly next: number | null;
  /** In linearization order if there is one, otherwise by call time. */
  readonly operations: readonly ExcerptOperation[];
}

const PART_SIZE = 100;
/** How many operations to show after the one at which the history goes wrong. */
const TRAILING = 10;
const MAX_VALUE_LENGTH = 16;

export function createExcerpts(
  file: HistoryFile,
  verdict: LinearizabilityVerdict,
): (query: ExcerptQuery) => HistoryExcerpt {
  const { operations } = file;
  const conflict = verdict.kind === 'notLinearizable' ? verdict.conflict : null;
  const orderNumbers = numberItems(verdict.kind === 'linearizable' ? verdict.order : [], operations.length);
  const conflictNumbers = numberItems(conflict?.operations ?? [], operations.length);
  const timeOf = (id: number): number => (orderNumbers[id]! > 0 ? verdict.points[id]! : operations[id]!.call);
  const compare = (a: number, b: number): number => timeOf(a) - timeOf(b) || orderNumbers[a]! - orderNumbers[b]!;
  const sorted = [...operations.keys()].sort(compare);
  const focus = verdict.kind === 'undecided' ? verdict.at : (conflict?.operations.at(-1) ?? -1);
  const evidence = new Set(conflict === null ? [] : [...conflict.operations, ...conflict.background]);

  return ({ scope, key, start: wanted }) => {
    const matching = sorted.filter(
      (id) => (scope === 'all' || evidence.has(id)) && (key === null || operations[id]!.key === key),
    );
    const start = wanted ?? Math.max(0, Math.min(matching.indexOf(focus) + 1 + TRAILING, matching.length) - PART_SIZE);
    const ids = matching.slice(start, start + PART_SIZE);
    const end = start + ids.length;
    return {
      scope,
      key,
      start,
      end,
      total: matching.length,
      previous: start > 0 ? Math.max(0, start - PART_SIZE) : null,
      next: end < matching.length ? end : null,
      operations: ids.map((id): ExcerptOperation => {
        const operation = operations[id]!;
        return {
          id,
          client: String(operation.client),
          label: labelOf(operation),
          position: positionOf(file, id),
          source: quoteSource(file.text, file.spans[id]!),
          call: operation.call,
          return: operation.return ?? null,
          orderNumber: orderNumbers[id]!,
          conflictNumber: conflictNumbers[id]!,
        };
      }),
    };
  };
}

/** For each index below `size`, its place in `items`, from 1; 0 if it is not there. */
function numberItems(items: readonly number[], size: number): Uint32Array {
  const numbers = new Uint32Array(size);
  for (const [i, item] of items.entries()) numbers[item] = i + 1;
  return numbers;
}

/** Values that grow by appends differ at their ends, so a long value keeps its end. */
function showValue(value: RegisterValue): string {
  if (value === null) return 'no value';
  const text = value.length > MAX_VALUE_LENGTH ? `…${value.slice(1 - MAX_VALUE_LENGTH)}` : value;
  return /^[\p{L}\p{N}_.…/-]+$/u.test(text) ? text : JSON.stringify(text);
}

function labelOf(operation: HistoryOperation): string {
  const subject = operation.key === REGISTER_KEY ? operation.op : `${operation.op} ${showValue(operation.key)}`;
  const argument = operation.key === REGISTER_KEY ? ' ' : ' = ';
  switch (operation.op) {
    case 'put':
      return `${subject}${argument}${showValue(operation.value)}`;
    case 'append':
      return `${subject}${argument.replace('=', '+=')}${showValue(operation.value)}`;
    case 'cas': {
      const request = `${subject} from ${showValue(operation.from)} to ${showValue(operation.to)}`;
      return operation.result === undefined ? request : `${request}: ${operation.result}`;
    }
    default:
      return operation.result === undefined ? subject : `${subject}: ${showValue(operation.result)}`;
  }
}
