/** Writes CSV (RFC 4180). */

type CsvRow = readonly (string | number)[];

const BYTE_ORDER_MARK = '\uFEFF';

export const formatCsv = (rows: readonly CsvRow[]): string =>
  rows.map((cells) => `${cells.map(formatCsvCell).join(',')}\r\n`).join('');

/** Excel reads a file as UTF-8 only if it starts with a byte order mark. */
export const formatCsvForExcel = (rows: readonly CsvRow[]): string => BYTE_ORDER_MARK + formatCsv(rows);

/** Quotes a cell if needed. A leading apostrophe stops spreadsheets from evaluating text that looks like a formula. */
function formatCsvCell(value: string | number): string {
  const text = String(value);
  // In many locales, a spreadsheet also starts a new cell after a semicolon.
  const escapedText = text.replaceAll(/^(?=[\t\r])|(^|;)(?=[ "]*[=+\-@])/g, "$1'");
  return /[",\r\n]/.test(escapedText) ? `"${escapedText.replaceAll('"', '""')}"` : escapedText;
}
