/** Splits a list into rows and cells, whichever delimiter a spreadsheet has chosen. */
import { countLineBreaks, linksIn } from './links.ts';

export interface TableRow {
  /** The 1-based line on which the row starts. */
  readonly line: number;
  readonly cells: readonly string[];
  /** The position of the first cell with a link, or -1. */
  readonly linkColumn: number;
}

const DELIMITERS = ['\t', ';', ',', '|'];

/** Returns the rows that are not blank. Text that is not a table has one cell per line. */
export function readTable(text: string, isSpreadsheet: boolean): readonly TableRow[] {
  const [directive, statedDelimiter] = /^"?sep=([\t;,|])"?[\t;,]*(?=\n)/i.exec(text) ?? [];
  if (directive !== undefined) return splitRows(text.slice(directive.length), statedDelimiter!);
  const candidates = DELIMITERS.map((delimiter) => {
    const rows = splitRows(text, delimiter);
    const splitLinkRows = rows.filter(({ cells, linkColumn }) => cells.length > 1 && linkColumn >= 0);
    // The right delimiter usually leaves each link by itself in its cell.
    const exactCount = splitLinkRows.filter(({ cells, linkColumn }) => !/[\s;,]/.test(cells[linkColumn]!)).length;
    const splitCount = isSpreadsheet ? rows.filter(({ cells }) => cells.length > 1).length : 0;
    return { rows, score: 2 * exactCount + splitCount };
  });
  const best = candidates.reduce((a, b) => (b.score > a.score ? b : a));
  return best.score > 0 ? best.rows : splitRows(text, '');
}

/** Unlike a strict CSV parser, this reads a stray quotation mark as text, so that it can't swallow the following rows. */
function splitRows(text: string, delimiter: string): TableRow[] {
  const end = `[${delimiter}\\n]`;
  const cellPattern = new RegExp(`(?: ?"([^"]*(?:""[^"]*)*)" *|([^${delimiter}\\n]*))(${end}|$)`, 'gy');
  const rows: TableRow[] = [];
  let cells: string[] = [];
  let [line, rowLine] = [1, 1];
  for (const [source, quoted, bare, separator] of text.matchAll(cellPattern)) {
    cells.push((bare ?? quoted!.replaceAll('""', '"')).trim());
    line += countLineBreaks(source);
    if (separator !== '\n' && separator !== '') continue;
    if (cells.some((cell) => cell !== ''))
      rows.push({ line: rowLine, cells, linkColumn: cells.findIndex((cell) => linksIn(cell).length > 0) });
    cells = [];
    rowLine = line;
  }
  return rows;
}
