/** Matches an integer with thousands separators, and captures the separator. */
const GROUPED_INTEGER = /^[1-9]\d{0,2}(?:([.,' ])\d{3})(?:\1\d{3})*$/;

/**
 * Parses a typed number such as `12`, `12.5 ms`, `10 per second`, `12,5` or `1,500`, and returns NaN for anything else.
 * A period before three digits is a thousands separator only if the number ends in 0, so `1.500` is 1500. `7.125` stays
 * a decimal, because the page itself displays such values.
 */
export function parseTypedNumber(text: string): number {
  const numeral = text
    .replaceAll(/[\s\u200b\ufeff]+/gu, ' ')
    .replace(/(ms|%|\/ ?s|(a|per) second|entr(y|ies))\s*$/i, '')
    .trim();
  const separator = GROUPED_INTEGER.exec(numeral)?.[1];
  const isGrouped = separator !== undefined && (separator !== '.' || numeral.endsWith('0'));
  if (isGrouped) return Number(numeral.replaceAll(separator, ''));
  return numeral === '' ? Number.NaN : Number(numeral.replace(',', '.'));
}
