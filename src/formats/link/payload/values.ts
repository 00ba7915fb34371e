/** The values that the payload of a link is made of. */
import { KEYWORDS } from './codes.ts';
import { NewerLinkError, InvalidLinkError } from './errors.ts';
import { linkMessages } from '../messages.ts';

export const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** A whole number that arithmetic leaves exact. */
export function requireInteger(value: unknown): number {
  if (!Number.isSafeInteger(value)) throw new InvalidLinkError(linkMessages.numberExpected);
  return value as number;
}

/** A word by its code; one without travels as it is. */
export function encodeKeyword(word: string): number | string {
  const code = KEYWORDS.indexOf(word);
  return code < 0 ? word : code;
}

/** What is no number comes back as it is. */
export function decodeKeyword(code: unknown): unknown {
  if (typeof code !== 'number') return code;
  const word = KEYWORDS[code];
  if (word === undefined) throw new NewerLinkError(linkMessages.unknownWord);
  return word;
}
