/** Joins the rows into which a console has wrapped long lines. */
import { type FileRecord, MAX_RECORD_LENGTH, type RecordSplitter, splitLines } from './records.ts';

const MIN_WIDTH = 60;
const MAX_WIDTH = 500;
const MAX_SHARE_OF_LONGER_ROWS = 0.25;
/** Copying drops the spaces at the end of a row. */
const MAX_DROPPED_SPACES = 2;
const SHAPE_LENGTH = 8;
const LINE_START =
  /^ *(?:(?:raft|\[)?\d{4}[-/]\d\d[-/]\d\d[T ]|[A-Z][a-z]{2} [ \d]\d \d\d:|\{"(?:level|@)|RAFT \{|=== [A-Z]|--- [A-Z]|```|\|(?: |$))/;
/** hclog puts a bar before each line of a value with several lines. A list of errors often has equal lengths. */
const VALUE_ROW = /^ *\| (?!.*\d\d:\d\d:\d\d)/;

/** Lines of one program begin alike, apart from their digits. */
const shapeOf = (row: string): string => row.slice(0, row.search(/\D|$/) + SHAPE_LENGTH).replace(/\d/g, '0');

export interface Wrapping {
  readonly width: number;
  /** The shapes of the rows that certainly begin a line, because they follow a short row. */
  readonly startShapes: ReadonlySet<string>;
}

const isFull = (row: string, width: number): boolean => {
  const { length } = row.trimEnd();
  return length <= width && length >= width - MAX_DROPPED_SPACES;
};

const continuesLine = (row: string, { startShapes }: Wrapping): boolean =>
  row.trim() !== '' && !LINE_START.test(row) && !startShapes.has(shapeOf(row));

/** Returns null unless many rows end at one column, hardly any are longer, and the rows after them begin no line. */
export function findWrapping(rows: readonly string[]): Wrapping | null {
  const lengths = rows.map((row) => row.trimEnd().length);
  const counts = new Map<number, number>();
  for (const length of lengths) counts.set(length, (counts.get(length) ?? 0) + 1);
  let longerRows = 0;
  for (const [width, count] of [...counts].sort(([a], [b]) => b - a)) {
    if (width < MIN_WIDTH) break;
    if (width <= MAX_WIDTH && count >= 2 && longerRows <= count * MAX_SHARE_OF_LONGER_ROWS) {
      const starts = rows.filter((_, i) => i === 0 || !isFull(rows[i - 1]!, width));
      const wrapping = { width, startShapes: new Set(starts.map(shapeOf)) };
      // Whole JSON objects often have equal lengths.
      const cutRows = rows.filter(
        (row, i) =>
          lengths[i] === width &&
          !row.endsWith('}') &&
          !VALUE_ROW.test(row) &&
          continuesLine(rows[i + 1] ?? '', wrapping),
      );
      if (cutRows.length >= 2 && cutRows.length * 2 > count) return wrapping;
    }
    longerRows += count;
  }
  return null;
}

export const createRowJoiner =
  (wrapping: Wrapping): RecordSplitter =>
  (text, { line }, isLast) => {
    const { width } = wrapping;
    const rows = splitLines(text);
    const records: FileRecord[] = [];
    for (let first = 0, last = 0; first < rows.length; first = ++last) {
      let joined = '';
      while (isFull(rows[last]!, width) && continuesLine(rows[last + 1] ?? '', wrapping))
        joined += rows[last++]!.trimEnd().padEnd(width);
      if (last === rows.length - 1 && !isLast && joined.length < MAX_RECORD_LENGTH)
        return { records, state: { rest: `${rows.slice(first).join('\n')}\n`, line: line + first, depth: 0 } };
      records.push({ line: line + first, text: joined + rows[last]! });
    }
    return { records, state: { rest: '', line: line + rows.length, depth: 0 } };
  };
