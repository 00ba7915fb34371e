/** A log in a scenario file: the terms of its entries from index 1 on, in any form that `parseLog` accepts, or as a list. */
import * as v from 'valibot';
import { type ParsedLog, parseLog } from '../../../sim/starting-logs/parser/log.ts';
import { isRecord, showValue } from '../../../sim/util/validation.ts';
import { plainIntegerSchema, isScalar, lenientSchema } from './schemas.ts';

const MAX_CHARACTERS = 8000;
const MAX_TERM = 9_999_999;
/** The form that every valid log is converted to. */
const TERMS = /^(\d{1,7}( \d{1,7})*)?$/;

/** Without a current term, "12" is one entry with term 12. */
function parseText(text: string, currentTerm = Infinity): ParsedLog {
  // A JSON string is not a row of a spreadsheet, so a tab is a space and never an empty cell.
  return parseLog(text.replaceAll(/\s+/g, ' '), {
    name: 'the log',
    maxTerm: MAX_TERM,
    maxEntries: Infinity,
    firstIndex: 1,
    highestPlausibleTerm: currentTerm,
  });
}

/** Returns an invalid value unchanged, for the schema to report. */
function normalize(value: unknown, currentTerm?: number): unknown {
  const parts = Array.isArray(value) ? value : [value];
  // 112 without quotes may be three terms or one.
  if (!parts.every(isScalar) || (typeof value === 'number' && value > 9)) return value;
  const { log, problem } = parseText(parts.join(' '), Array.isArray(value) ? Infinity : currentTerm);
  return problem === '' ? log.join(' ') : value;
}

export function logSchema(label: string) {
  const problem = ({ input }: { input: unknown }) => {
    const cause = typeof input === 'string' ? parseText(input).problem.replace(/^the /, 'The ') : '';
    return `${label} must list the term of each entry, starting at index 1, such as "1 1 4", not “${showValue(input)}”. ${cause}`.trim();
  };
  const tooLong = ({ input }: { input: string }) =>
    `${label} can have at most ${MAX_CHARACTERS} characters, but it has ${input.length}.`;
  const schema = v.pipe(v.string(problem), v.maxLength(MAX_CHARACTERS, tooLong), v.regex(TERMS, problem));
  const also = [
    v.pipe(v.string(), v.regex(/^[\d\s,;|()[\]{}-]*$/)),
    plainIntegerSchema(0, 9),
    v.array(plainIntegerSchema(0, MAX_TERM)),
  ];
  return lenientSchema(schema, normalize, v.union(also));
}

/** Reads a starting log such as "112" with the server's current term, which says whether it can be a single term. */
export function withLogForCurrentTerm(server: unknown): unknown {
  if (!isRecord(server) || typeof server['log'] !== 'string') return server;
  const currentTerm = Number(server['currentTerm']);
  return Number.isInteger(currentTerm) ? { ...server, log: normalize(server['log'], currentTerm) } : server;
}

/** The terms of a log that has passed `logSchema`. */
export const parseLogTerms = (log: string): number[] => (log === '' ? [] : log.split(' ').map(Number));
