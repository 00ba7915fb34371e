/** Cells and lines of a table for spreadsheets (RFC 4180). */
export const CSV_LINE_END = '\r\n';

/** A spreadsheet takes for a formula what begins like one; an apostrophe before it keeps it text. */
export function formatCsvCell(value: string | number): string {
  const text = String(value);
  const safe = /^[=+\-@\t\r]/.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
