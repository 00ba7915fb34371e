/** A poll's join code, which has six digits. */

/** Returns two groups of three digits, such as "482 917". */
export const formatJoinCode = (code: string): string => `${code.slice(0, 3)} ${code.slice(3)}`;

/** Reads a typed code, or the code at the end of a pasted link. Returns null if the text has no code. */
export function parseJoinCode(text: string): string | null {
  const digits = text
    .normalize('NFKC')
    .replace(/^.*join\/|[?&].*$/gis, '')
    .replaceAll(/%20|[\p{P}\p{Cf}\s]/gu, '');
  return /^\d{6}$/.test(digits) ? digits : null;
}
