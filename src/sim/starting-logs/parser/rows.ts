/**
 * Splits pasted Raft logs, such as "S1: 1 1 2", into rows: one for each line, or several if a line lists several logs.
 */
import { splitLabel } from './label.ts';

export interface TextLine {
  /** Counted from 1, as in an editor. */
  readonly number: number;
  readonly text: string;
}

/** Table borders, the line below a Markdown header, and the brackets around a list that spans several lines. */
const DECORATION_PATTERN = /^(?=.*(?:-{3}|[=─-╿]{2}|[+:]-|-[+:]))[-=+|:\s─-╿]+$|^\s*[[\]{}]\s*$/;

/**
 * Returns the lines of normalized text, without borders. Blank lines between other lines are kept, because they may be
 * empty logs.
 */
export function contentLines(text: string): readonly TextLine[] {
  const allLines = text.split('\n').map((line, i) => ({ number: i + 1, text: line.replace(/^ | $/g, '') }));
  // Markdown also allows single dashes below the header. In any other row they are empty cells.
  const headerPosition = allLines.findIndex((line) => line.text.startsWith('|'));
  const isShortHeaderUnderline = (line: TextLine, i: number) =>
    i === headerPosition + 1 && /^(?:\| ?-+ ?)+\|$/.test(line.text);
  const lines = allLines.filter((line, i) => !DECORATION_PATTERN.test(line.text) && !isShortHeaderUnderline(line, i));
  const firstContentPosition = lines.findIndex((line) => line.text !== '');
  const content = lines.slice(firstContentPosition, lines.findLastIndex((line) => line.text.trim() !== '') + 1);
  // A spreadsheet selection may include empty columns on the left.
  const indents = content.filter((line) => line.text.trim() !== '').map((line) => line.text.search(/[^\t]/));
  const indent = Math.min(...indents);
  return content.map(({ number, text }) => ({ number, text: text.slice(indent) }));
}

/**
 * Separators, ordered from most to least likely to separate logs rather than entries. They don't match inside brackets.
 */
const SEPARATORS = ['[;/]', '[|]', ','].map((separator) => new RegExp(`${separator}(?![^[({]*[\\])}])`));
const SEVERAL_TERMS_PATTERN = /\d[\s,|]+\d/;

/**
 * The rows on one line. A line with two kinds of separator lists several logs: "1,1; 1,2" or "1 1, 1 2". A line with
 * one kind, such as "1, 1, 2", is one log unless `splitAlways` is set.
 */
export function splitLine(line: string, splitAlways: boolean): readonly string[] {
  if (/^\|.*\|$/.test(line)) return [line];
  // Removes the brackets around a list of logs, and puts a comma between adjacent logs as in "[1 1] [1 2]".
  const text = line.replace(/^[[{] ?((?:\[| ?\p{L}).*)[\]}]$/u, '$1').replaceAll(/\] ?\[/g, '],[');
  const isLabeled = splitLabel(text).label !== '';
  for (const separator of SEPARATORS) {
    const pieces = text.split(separator);
    if (pieces.length < 2) continue;
    const nonEmptyPieces = pieces.map((piece) => piece.trim()).filter((piece) => piece !== '');
    if (isLabeled) {
      if (nonEmptyPieces.length > 1 && nonEmptyPieces.every((piece) => splitLabel(piece).label !== ''))
        return nonEmptyPieces;
    } else if (splitAlways || nonEmptyPieces.some((piece) => SEVERAL_TERMS_PATTERN.test(piece))) {
      // In "1 1, 1," the last log is empty. Elsewhere a separator at the end only ends the row.
      const rows = !splitAlways && pieces.at(-1)!.trim() === '' ? pieces.slice(0, -1) : pieces;
      return rows.flatMap((row) => splitLine(row.trim(), false));
    }
  }
  return [text];
}
