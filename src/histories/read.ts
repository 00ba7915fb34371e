/** Reads a history file in any supported format, or says where and why it can't be read. */
import type { Value } from '../linearizability/types.ts';
import { plain } from '../scenarios/format/plain.ts';
import { parseEdnRecord } from './edn.ts';
import type { Fields } from './fields.ts';
import { isJepsenEvent, readJepsenEvents } from './jepsen.ts';
import { readLogEvents } from './jepsen-log.ts';
import { parseJsonRecord } from './json.ts';
import { readOperations } from './operations.ts';
import { findRecords } from './records.ts';
import { quoteSource } from './report.ts';
import { syntaxOf } from './syntax.ts';
import { BadRecord, type ReadHistory, type Span, type Warn } from './types.ts';

const MAX_LINES = 500_000;
const MAX_WARNINGS = 20;

/** `initial` is the value of keys that were never written. */
export function readHistory(text: string, initial: Value = null): ReadHistory {
  const warnings = new Map<string, number>();
  const warn: Warn = (warning, line) => {
    if (warnings.size < MAX_WARNINGS && !warnings.has(warning)) warnings.set(warning, line);
  };
  try {
    const records = readRecords(text, warn);
    const [first] = records;
    const format = first !== undefined && isJepsenEvent(first) ? 'jepsen' : 'operations';
    const found = (format === 'jepsen' ? readJepsenEvents : readOperations)(records, initial, warn);
    return {
      ok: true,
      format,
      text,
      operations: found.map(({ operation }) => operation),
      spans: found.map(({ span }) => span),
      sharesLines: new Set(found.map(({ span }) => span.line)).size < found.length,
      warnings,
    };
  } catch (error) {
    if (!(error instanceof BadRecord)) throw error;
    const { span, message } = error;
    return { ok: false, line: span?.line ?? 0, problem: message, source: span === null ? '' : quoteSource(text, span) };
  }
}

/** Each iteration parses the records again, one at a time. Keeping them all would take more time and memory. */
function readRecords(raw: string, warn: Warn): Iterable<Fields> {
  if (raw.trimEnd().split('\n', MAX_LINES + 1).length > MAX_LINES) throw tooLong('lines');
  // `plain` keeps every offset. It is slow on large files, and changes nothing in ASCII text without code fences.
  const text = /[^\t\n\r -_a-~]/.test(raw) ? plain(raw) : raw;
  const syntax = syntaxOf(text);
  if (syntax === 'log') return { [Symbol.iterator]: () => readLogEvents(text, warn) };
  const parse = syntax === 'json' ? parseJsonRecord : parseEdnRecord;
  const spans: Span[] = [];
  for (const span of findRecords(text, syntax)) if (spans.push(span) > MAX_LINES) throw tooLong('records');
  return {
    *[Symbol.iterator]() {
      for (const span of spans) yield parse(text.slice(span.start, span.end), span);
    },
  };
}

const tooLong = (unit: string): BadRecord =>
  new BadRecord(null, `The file has more than ${MAX_LINES} ${unit}. Split it by key.`);
