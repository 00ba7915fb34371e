/** Helpers for writing CSV (RFC 4180). */
export const CSV_LINE_END = '\r\n';

/** Quotes a cell if needed. A leading apostrophe stops spreadsheets from evaluating text that looks like a formula. */
export function formatCsvCell(value: string | number): string {
  const text = String(value);
  // In many locales, a spreadsheet also starts a new cell after a semicolon.
  const escapedText = text.replaceAll(/^(?=[\t\r])|(^|;)(?=[ "]*[=+\-@])/g, "$1'");
  return /[",\r\n]/.test(escapedText) ? `"${escapedText.replaceAll('"', '""')}"` : escapedText;
}
