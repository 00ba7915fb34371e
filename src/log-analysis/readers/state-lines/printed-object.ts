/**
 * Parses an object the way programs print one: JSON, and also Python's repr, Go's `%+v`, Rust's `{:?}` and hand-written
 * JSON with missing quotes or trailing commas. Text that is cut off or interleaved with other output fails to parse.
 */

/** An integer that is too long for a number is a string. Strings may be slices of the input, so don't keep them. */
export type PrintedValue = null | boolean | number | string | readonly PrintedValue[] | PrintedObject;

export class PrintedObject {
  readonly keys: string[] = [];
  readonly values: PrintedValue[] = [];
}

const MAX_DEPTH = 20;
const MAX_EXACT_DIGITS = 15;
const DECIMAL = /^-?\d+(?:\.\d+(?:e[-+]?\d+)?|e[-+]?\d+)$|^-\d{1,15}$/i;
const BARE_KEY = /\w+/y;
const BARE_WORD = /<[^<>{}]{1,80}>|Optional\[[^\]]{1,80}\]|[^\s,{}[\]()"']+/y;
const CONSTANTS = new Map<string, PrintedValue>([
  ...['null', 'nil', '<nil>', 'none', 'undefined', 'optional.empty'].map((word) => [word, null] as const),
  ['true', true],
  ['false', false],
]);
const CLOSING_BRACKETS: Readonly<Record<string, string>> = { '[': ']', '(': ')' };

// The parser's position is module state, because a parser object for each of a million lines would be slower.
let text = '';
let position = 0;

/** Parses the object whose opening brace is at `start`. `end` is the position after its closing brace. */
export function parsePrintedObject(line: string, start: number): { object: PrintedObject; end: number } | null {
  text = line;
  position = start;
  const object = readObject(0);
  text = '';
  return object === undefined ? null : { object, end: position };
}

/** Like the other functions below, this returns undefined if the text is malformed. */
function readObject(depth: number): PrintedObject | undefined {
  const object = new PrintedObject();
  position++;
  while (skipSpaces() !== '}') {
    const key = isQuote(text[position]) ? readString() : readMatch(BARE_KEY);
    const separator = skipSpaces();
    if (key === undefined || (separator !== ':' && separator !== '=')) return undefined;
    position += text[position + 1] === '>' ? 2 : 1;
    const value = readValue(depth);
    if (value === undefined || !skipSeparator('}')) return undefined;
    object.keys.push(key);
    object.values.push(value);
  }
  position++;
  return object;
}

function readList(depth: number): PrintedValue[] | undefined {
  const closingBracket = CLOSING_BRACKETS[text[position++]!]!;
  const list: PrintedValue[] = [];
  while (skipSpaces() !== closingBracket) {
    const value = readValue(depth);
    if (value === undefined || !skipSeparator(closingBracket)) return undefined;
    list.push(value);
  }
  position++;
  return list;
}

function readValue(depth: number): PrintedValue | undefined {
  const first = skipSpaces();
  const integer = readInteger();
  if (integer !== undefined) return integer;
  if (isQuote(first)) return readString();
  if (depth > MAX_DEPTH) return undefined;
  if (first === '{') return readObject(depth + 1);
  if (first === '[' || first === '(') return readList(depth + 1);
  const word = readMatch(BARE_WORD);
  if (word === undefined) return undefined;
  if (word === 'Some' && text[position] === '(') return readList(depth + 1)?.[0];
  if (word.startsWith('Optional[')) return word.slice('Optional['.length, -1);
  if (DECIMAL.test(word)) return Number(word);
  const constant = CONSTANTS.get(word.toLowerCase());
  return constant === undefined ? word : constant;
}

/** The fast path for the most common value. */
function readInteger(): number | undefined {
  let value = 0;
  let end = position;
  for (let digit = text.charCodeAt(end) - 48; digit >= 0 && digit <= 9; digit = text.charCodeAt(++end) - 48)
    value = value * 10 + digit;
  const next = text[end];
  const isWhole = next === ',' || next === ']' || next === '}' || next === ' ' || next === ')';
  if (end === position || end - position > MAX_EXACT_DIGITS || !isWhole) return undefined;
  position = end;
  return value;
}

/** Escape sequences stay as they are, because values are only compared and shown. */
function readString(): string | undefined {
  const quote = text.charCodeAt(position);
  const start = position + 1;
  for (let end = start; end < text.length; end++) {
    const code = text.charCodeAt(end);
    if (code === 92) end++;
    else if (code === quote) {
      position = end + 1;
      return text.slice(start, end);
    }
  }
  return undefined;
}

function readMatch(pattern: RegExp): string | undefined {
  pattern.lastIndex = position;
  const match = pattern.exec(text)?.[0];
  position += match?.length ?? 0;
  return match;
}

/** A value is followed by a comma, the closing bracket, or a space as in Go's `[1 1 2]`. */
function skipSeparator(closingBracket: string): boolean {
  const start = position;
  const next = skipSpaces();
  if (next === ',') position++;
  return next === closingBracket || position > start;
}

/** Returns the next character. */
function skipSpaces(): string | undefined {
  while (text[position] === ' ' || text[position] === '\t') position++;
  return text[position];
}

const isQuote = (character: string | undefined): boolean => character === '"' || character === "'";
