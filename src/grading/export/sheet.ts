/** Reads a CSV gradebook in such a way that single cells can be replaced, and every other byte stays the same. */
import { detectEncoding } from '../../formats/scenario/file/encoding.ts';
import { MB, PAGE_LIMITS } from '../limits.ts';
import { DELIMITERS, scanRows, type ScannedCell, type ScannedRow } from '../submissions/table.ts';
import { decodeWithFallback } from '../submissions/text.ts';
import type { ExportProblem } from './types.ts';

export interface Sheet {
  readonly bytes: Uint8Array;
  /** If false, the file is read as Windows-1252, in which each byte is one character. */
  readonly isUtf8: boolean;
  readonly delimiter: string;
  readonly headings: readonly string[];
  /** The rows below the header. */
  readonly rows: readonly ScannedRow[];
}

export interface CellEdit {
  readonly cell: ScannedCell;
  /** It must be ASCII unless the sheet is UTF-8. */
  readonly value: string;
}

export function readSheet(bytes: Uint8Array): Sheet | ExportProblem {
  if (bytes.length > PAGE_LIMITS.fileBytes)
    return { problem: `The file is too large. The limit is ${PAGE_LIMITS.fileBytes / MB} MB.` };
  if (detectEncoding(bytes) !== 'utf-8' || bytes.includes(0))
    return { problem: 'This is not a CSV file in UTF-8. Use the file as the LMS wrote it, or save it as “CSV UTF-8”.' };
  const { text, isUtf8 } = decodeWithFallback(bytes);
  const headerLength = (delimiter: string): number => scanRows(text, delimiter).next().value?.cells.length ?? 0;
  const delimiter = DELIMITERS.reduce((a, b) => (headerLength(b) > headerLength(a) ? b : a));
  const [header, ...rows] = scanRows(text, delimiter);
  return { bytes, isUtf8, delimiter, headings: header?.cells.map(({ value }) => value) ?? [], rows };
}

const hasByteOrderMark = (bytes: Uint8Array): boolean => bytes[0] === 0xef && bytes[1] === 0xbb;

export function writeSheet({ bytes, isUtf8, delimiter }: Sheet, edits: readonly CellEdit[]): Uint8Array<ArrayBuffer> {
  const original = isUtf8
    ? decodeWithFallback(bytes).text
    : Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  let text = isUtf8 && hasByteOrderMark(bytes) ? '\ufeff' : '';
  let position = 0;
  for (const { cell, value } of edits.toSorted((a, b) => a.cell.start - b.cell.start)) {
    const needsQuotes = value.includes(delimiter) || /[\s",;]/.test(value);
    text += original.slice(position, cell.start) + (needsQuotes ? `"${value.replaceAll('"', '""')}"` : value);
    position = cell.end;
  }
  text += original.slice(position);
  return isUtf8 ? encodeUtf8(text) : Uint8Array.from(text, (character) => character.charCodeAt(0));
}

export const encodeUtf8 = (text: string): Uint8Array<ArrayBuffer> => new Uint8Array(new TextEncoder().encode(text));

/** Reads "10", "7.50", "7,50" or "1,000.00". The last separator is the decimal one. Anything else is NaN. */
export function parsePoints(text: string): number {
  const [, whole, fraction = '0'] = /^(\d+|\d{1,3}(?:[\s.,']\d{3})+?)(?:[.,](\d+))?$/.exec(text) ?? [];
  return Number(`${whole?.replaceAll(/\D/g, '')}.${fraction}`);
}
