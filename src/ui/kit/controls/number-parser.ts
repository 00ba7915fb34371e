/** So far apart stand the separators of a long number. */
const GROUPED = /^[1-9]\d{0,2}(?:([.,' ])\d{3})(?:\1\d{3})*$/;

/**
 * Reads what people type as a figure: `12`, ` 12.5 ms`, `10 per second`, `12,5`, `1,500`; NaN for anything else. `1.500` is 1500, since
 * nobody writes a decimal nought behind two others; `7.125` is what the page itself writes.
 */
export function parseTypedNumber(text: string): number {
  const figure = text
    .replaceAll(/[\s\u200b\ufeff]+/gu, ' ')
    .replace(/(ms|%|\/ ?s|(a|per) second|entr(y|ies))\s*$/i, '')
    .trim();
  const separator = GROUPED.exec(figure)?.[1];
  const isGrouped = separator !== undefined && (separator !== '.' || figure.endsWith('0'));
  if (isGrouped) return Number(figure.replaceAll(separator, ''));
  return figure === '' ? Number.NaN : Number(figure.replace(',', '.'));
}
