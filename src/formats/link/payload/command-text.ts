/** Number encoding and a sequential reader for the command text that `commands.ts` defines. */
import { InvalidLinkError } from './errors.ts';
import { linkMessages } from '../messages.ts';

const DIGITS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** Encodes a number below 62, the common case, as one character, and a larger one as `~123,`. */
export const encodeSmallNumber = (number: number): string => DIGITS[number] ?? `~${number},`;

export interface CommandTextReader {
  isAtEnd(): boolean;
  /**
   * Reads the next character. Like the methods below, it throws `InvalidLinkError` if the input is malformed or ends
   * early.
   */
  readCharacter(): string;
  /** Consumes the next character if it matches, and returns whether it did. */
  skipIf(character: string): boolean;
  /** Reads a sequence of decimal digits. Returns 0 if there are none. */
  readDigits(): number;
  /** Reads an optionally negative integer that ends with a comma. */
  readInteger(): number;
  /** Reads a number written by `encodeSmallNumber`. */
  readSmallNumber(): number;
  readText(length: number): string;
}

export function createCommandTextReader(source: string): CommandTextReader {
  let offset = 0;
  const readCharacter = (): string => {
    if (offset >= source.length) throw new InvalidLinkError(linkMessages.commandsUnreadable);
    return source[offset++]!;
  };
  const skipIf = (expectedCharacter: string): boolean => {
    const isMatch = source[offset] === expectedCharacter;
    if (isMatch) offset++;
    return isMatch;
  };
  const readDigits = (): number => {
    const start = offset;
    while (source[offset]! >= '0' && source[offset]! <= '9') offset++;
    const number = Number(source.slice(start, offset));
    if (!Number.isSafeInteger(number)) throw new InvalidLinkError(linkMessages.commandsUnreadable);
    return number;
  };
  const readInteger = (): number => {
    const sign = skipIf('-') ? -1 : 1;
    const value = sign * readDigits();
    if (!skipIf(',')) throw new InvalidLinkError(linkMessages.commandsUnreadable);
    return value;
  };
  return {
    isAtEnd: () => offset >= source.length,
    readCharacter,
    skipIf,
    readDigits,
    readInteger,
    readSmallNumber() {
      const digit = readCharacter();
      const value = digit === '~' ? readInteger() : DIGITS.indexOf(digit);
      if (digit !== '~' && value < 0) throw new InvalidLinkError(linkMessages.commandsUnreadable);
      return value;
    },
    readText(length) {
      offset += length;
      if (length < 0 || offset > source.length) throw new InvalidLinkError(linkMessages.commandsUnreadable);
      return source.slice(offset - length, offset);
    },
  };
}
