/** Finds the records in JSON that doesn't have one record on each line: an array, a response of an API, or indented objects. */
import { roleOfField } from './export-fields.ts';
import { endOfLine, type FileRecord, MAX_RECORD_LENGTH, type RecordSplitter, START_OF_FILE } from './records.ts';

export interface JsonDocument {
  /** The number of brackets around each record. */
  readonly recordDepth: number;
  /** Whether records share a line, so that their own numbers take the place of line numbers. */
  readonly numbersByRecord: boolean;
}

/** Log lines begin with brackets too, as in `[INFO]`. */
const DOCUMENT_START = /^[ \t]*(?:\{[ \t]*(?:"|$)|\[[ \t]*(?:[[{]|$))/;
/** A command or a code fence can come before the document. */
const MAX_START_LINE = 5;
const SAMPLE_MESSAGES = 50;
const MAX_FIELD_NAME_LENGTH = 50;
const NOT_IN_RECORD = -1;
const SAMPLE_LENGTH = 2 ** 16;

const [LINE_FEED, QUOTE, BACKSLASH] = [10, 34, 92];
/** Setting this bit turns a square bracket into a brace. */
const BRACE_BIT = 32;
const [OPENING_BRACE, CLOSING_BRACE] = [123, 125];

/** Returns the position of the string's last character. A truncated string ends with its line. */
function skipString(text: string, opening: number, lineEnd: number): number {
  for (let quote = opening; (quote = text.indexOf('"', quote + 1)) >= 0 && quote < lineEnd;) {
    let backslashes = 0;
    while (text.charCodeAt(quote - backslashes - 1) === BACKSLASH) backslashes++;
    if (backslashes % 2 === 0) return quote;
  }
  return lineEnd === text.length ? lineEnd : lineEnd - 1;
}

/** A record is the innermost item of a list that has a message, or else the whole value. */
function findDepthsOfRecords(text: string): number[] {
  const depths: number[] = [];
  const openBrackets: string[] = [];
  for (let i = 0; i < text.length && depths.length < SAMPLE_MESSAGES; i++) {
    const character = text[i]!;
    if (character === '{' || character === '[') openBrackets.push(character);
    else if (character === '}' || character === ']') openBrackets.pop();
    else if (character === '"') {
      const start = i;
      i = skipString(text, start, endOfLine(text, start));
      const role = roleOfField(text.slice(start + 1, Math.min(i, start + MAX_FIELD_NAME_LENGTH)));
      if (role !== 'message' && role !== 'structuredMessage') continue;
      const isJournalMessage = text.startsWith('"MESSAGE"', start);
      if (isJournalMessage || /^ ?: ?"/.test(text.slice(i + 1, i + 1 + ' : "'.length)))
        depths.push(openBrackets.lastIndexOf('[') + 1);
      // CloudWatch Logs Insights has a list of fields for each record.
      else if (/"field": ?$/.test(text.slice(Math.max(0, start - '"field": '.length), start)))
        depths.push(openBrackets.lastIndexOf('['));
    }
  }
  return depths;
}

export function findJsonDocument(head: string): JsonDocument | null {
  let start = 0;
  for (let line = 1; !DOCUMENT_START.test(head.slice(start, endOfLine(head, start))); line++) {
    if (line === MAX_START_LINE) return null;
    start = endOfLine(head, start) + 1;
  }
  const sample = head.slice(start, start + SAMPLE_LENGTH);
  const depths = findDepthsOfRecords(sample).sort((a, b) => a - b);
  // The median, so that a few unusual records don't decide.
  const recordDepth = depths[(depths.length - 1) >> 1] ?? -1;
  if (recordDepth < 0 || (recordDepth === 0 && !/^\s*\{[ \t]*\n/.test(sample))) return null;
  const { records } = createJsonSplitter({ recordDepth, numbersByRecord: false })(
    head.slice(start),
    START_OF_FILE,
    false,
  );
  return { recordDepth, numbersByRecord: records.some(({ line }, i) => line === records[i - 1]?.line) };
}

/** How a line of JSON can begin. */
const JSON_LINE = /^[ \t\d,[\]{}-]*(?:"|$|(?:true|false|null|(?<=\d)[.eE][\deE+-]+)[ \t]*(?:[,\]]|$))/;
const LIST_OF_RECORDS = /\[ ?[[{]/;

/** Whether a line is not part of the document, such as a line of a log that follows a truncated export. */
function isOtherLine(line: string, depth: number, recordDepth: number): boolean {
  if (!(depth === 0 ? DOCUMENT_START : JSON_LINE).test(line)) return true;
  return depth !== recordDepth && line.startsWith('{"') && line.endsWith('}') && !LIST_OF_RECORDS.test(line);
}

/** The lines that are not part of a document are records too, and so is each line of a record that has no end. */
export const createJsonSplitter =
  ({ recordDepth, numbersByRecord }: JsonDocument): RecordSplitter =>
  (text, { line, depth }, isLast) => {
    const records: FileRecord[] = [];
    let [recordStart, recordLine] = [NOT_IN_RECORD, line];
    /** Returns the line after the record. */
    const addIncompleteRecord = (record: string, firstLine: number): number => {
      const parts = record.split('\n');
      parts.forEach((part, i) => records.push({ line: firstLine + i, text: part, isIncomplete: i === 0 }));
      return firstLine + parts.length;
    };
    for (let i = 0, lineEnd = -1; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (i > lineEnd && code !== LINE_FEED) {
        lineEnd = endOfLine(text, i);
        const lineText = text.slice(i, lineEnd);
        if (isOtherLine(lineText, depth, recordDepth)) {
          if (recordStart !== NOT_IN_RECORD) line = addIncompleteRecord(text.slice(recordStart, i - 1), recordLine);
          recordStart = NOT_IN_RECORD;
          records.push({ line: numbersByRecord ? line++ : line, text: lineText });
          i = lineEnd - 1;
          continue;
        }
        const isInIncompleteRecord = depth > recordDepth && recordStart === NOT_IN_RECORD;
        if (isInIncompleteRecord && !numbersByRecord) records.push({ line, text: lineText });
      }
      if (code === LINE_FEED) {
        if (!numbersByRecord) line++;
      } else if (code === QUOTE) {
        const opening = i;
        i = skipString(text, opening, lineEnd);
        if (i === text.length && recordStart === NOT_IN_RECORD && !isLast && i - opening < MAX_RECORD_LENGTH)
          return { records, state: { rest: text.slice(opening), line, depth } };
      } else if ((code | BRACE_BIT) === OPENING_BRACE) {
        if (depth++ === recordDepth) [recordStart, recordLine] = [i, line];
      } else if ((code | BRACE_BIT) === CLOSING_BRACE && depth > 0 && --depth === recordDepth) {
        if (recordStart !== NOT_IN_RECORD) records.push({ line: recordLine, text: text.slice(recordStart, i + 1) });
        if (numbersByRecord) line++;
        recordStart = NOT_IN_RECORD;
      }
    }
    if (recordStart !== NOT_IN_RECORD) {
      const rest = text.slice(recordStart);
      if (!isLast && rest.length < MAX_RECORD_LENGTH)
        return { records, state: { rest, line: recordLine, depth: recordDepth } };
      line = addIncompleteRecord(rest, recordLine);
      if (!numbersByRecord) line--;
    }
    const hasOpenLine = isLast && !numbersByRecord && !text.endsWith('\n');
    return { records, state: { rest: '', line: hasOpenLine ? line + 1 : line, depth } };
  };
