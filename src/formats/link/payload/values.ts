/** Helpers that encode and validate the primitive values in a link's payload. */
import { KEYWORDS } from './codes.ts';
import { NewerLinkError, InvalidLinkError } from './errors.ts';
import { linkMessages } from '../messages.ts';

export const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** Throws unless the value is a safe integer. */
export function requireInteger(value: unknown): number {
  if (!Number.isSafeInteger(value)) throw new InvalidLinkError(linkMessages.numberExpected);
  return value as number;
}

/** Returns the keyword's code, or the word itself if it has no code. */
export function encodeKeyword(word: string): number | string {
  const code = KEYWORDS.indexOf(word);
  return code < 0 ? word : code;
}

/** Returns the keyword for a numeric code, and any other value unchanged. */
export function decodeKeyword(code: unknown): unknown {
  if (typeof code !== 'number') return code;
  const word = KEYWORDS[code];
  if (word === undefined) throw new NewerLinkError(linkMessages.unknownOption);
  return word;
}
