/** Helpers for parsing untrusted input: links, files, stored data and forms. */

/** The parsed value, or a sentence that says what is wrong with the input. */
export type ParseResult<T> = ({ readonly ok: true } & T) | { readonly ok: false; readonly problem: string };

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isInteger(value: unknown, min: number, max: number): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max;
}

/** Any value as short text for an error message. */
export function valueForErrorMessage(value: unknown): string {
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'an object';
  const text = String(value);
  return text.length > 24 ? `${text.slice(0, 23)}…` : text;
}
