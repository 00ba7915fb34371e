/** The text of a file as a value, with the place of everything in it: JSON as people type it. */
import {
  createScanner,
  findNodeAtLocation,
  type Node,
  type ParseError,
  parseTree,
  printParseErrorCode,
} from 'jsonc-parser';
import { showValue } from '../../../sim/util/validation.ts';
import { toPlainText } from '../values/plain-text.ts';
import type { TextProblem } from './problem.ts';

/** What a file may have in characters; the longest script of the library has some ten thousand. */
const MAX_TEXT = 1_000_000;
/** Of what is no JSON at all the first are enough. */
const MAX_ERRORS = 100;
/** A scenario nests seven deep. */
const MAX_DEPTH = 32;

export type JsonPath = readonly (string | number)[];
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

export type ParsedJson =
  | { readonly ok: true; readonly value: unknown; place(path: JsonPath, of: 'key' | 'value'): TextPosition }
  | { readonly ok: false; readonly problems: readonly TextProblem[] };

export function parseJson(raw: string): ParsedJson {
  if (raw.length > MAX_TEXT) {
    return whole(`The file may have at most ${MAX_TEXT} characters, and this has ${raw.length}.`);
  }
  const text = toPlainText(raw);
  if (text.trim() === '') return whole('The file is empty. A scenario begins with “{ "raftarium": 1, ... }”.');
  const tooDeep = depthProblem(text);
  if (tooDeep !== null) return { ok: false, problems: [tooDeep] };
  const errors: ParseError[] = [];
  const tree = parseTree(text, errors, { allowTrailingComma: true });
  const problems = errors.slice(0, MAX_ERRORS).map((error) => syntaxProblem(text, error));
  if (tree !== undefined && problems.length === 0) problems.push(...twice(text, tree));
  if (tree === undefined || problems.length > 0) return { ok: false, problems: firstOfEachLine(problems) };
  return { ok: true, value: valueOf(tree), place: (path, of) => placeIn(text, tree, path, of) };
}

/** `steps[3].server` */
export function formatJsonPath(path: JsonPath): string {
  return path.map((key, i) => (typeof key === 'number' ? `[${key}]` : i === 0 ? key : `.${key}`)).join('');
}

const whole = (problem: string): ParsedJson => ({ ok: false, problems: [{ line: 0, column: 0, path: '', problem }] });

/** The parser calls itself for every level, so what would exhaust it is refused first. */
function depthProblem(text: string): TextProblem | null {
  let depth = 0;
  const scanner = createScanner(text, true);
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const offset = scanner.getTokenOffset();
    const first = text[offset]!;
    if ('}]'.includes(first)) depth--;
    if ('{['.includes(first) && ++depth > MAX_DEPTH) {
      const problem = `Lists and objects lie in each other deeper than ${MAX_DEPTH} levels here; a scenario never does.`;
      return { ...placeAt(text, offset), path: '', problem };
    }
  }
  return null;
}

const SYNTAX: Readonly<Record<string, string>> = {
  InvalidSymbol: 'This is no JSON: words stand in double quotes, except true, false and null.',
  InvalidNumberFormat: 'This is no number as JSON has it, such as 5 or 1288.5.',
  PropertyNameExpected: 'A name in double quotes is expected here.',
  ValueExpected: 'A value is expected here.',
  ColonExpected: 'A “:” is expected here, between a name and its value.',
  CommaExpected: 'A “,” is expected here, between two values.',
  CloseBraceExpected: 'A “}” is expected here: the object that was opened ends nowhere.',
  CloseBracketExpected: 'A “]” is expected here: the list that was opened ends nowhere.',
  EndOfFileExpected: 'The scenario ends before this; nothing may follow it.',
  UnexpectedEndOfComment: 'This comment does not end; “*/” ends it.',
  UnexpectedEndOfString: 'This text has no closing double quote on its line.',
  UnexpectedEndOfNumber: 'This number ends too early.',
  InvalidUnicode: 'After “\\u” four digits from 0 to f are expected.',
  InvalidEscapeCharacter: 'After “\\” one of " \\ / b f n r t u is expected.',
  InvalidCharacter: 'A control character stands in this text; write it as “\\n” or “\\t”.',
};

function syntaxProblem(text: string, { error, offset }: ParseError): TextProblem {
  const problem = causeAt(text, offset) ?? SYNTAX[printParseErrorCode(error)] ?? 'This is no JSON.';
  return { ...placeAt(text, offset), path: '', problem };
}

/** What people type that the parser has no word for; null for anything else. */
function causeAt(text: string, offset: number): string | null {
  const [rest = ''] = text.slice(offset).split('\n', 1);
  if (text.slice(0, offset).trim() === '' && !rest.startsWith('{')) {
    return `A scenario begins with “{”, and this begins with “${showValue(rest.trim())}”.`;
  }
  if (/^[“”„«»‘’]/.test(rest))
    return `This quote, ${rest[0]}, is typographic. Names and texts stand in straight ones, ".`;
  const [before] = /\d+,$/.exec(text.slice(Math.max(0, offset - 20), offset)) ?? [];
  const [behind] = /^\d+/.exec(rest) ?? [];
  if (before === undefined || behind === undefined) return null;
  return `“${before}${behind}” has a comma. Decimals stand behind a point, as in 1288.5, and nothing between thousands.`;
}

/** One mistake makes others behind it; on the lines after it they may be real. */
function firstOfEachLine(problems: readonly TextProblem[]): TextProblem[] {
  const seen = new Set<number>();
  return problems.filter(({ line }) => !seen.has(line) && seen.add(line));
}

/** Names that an object has twice: readers of JSON take the last, people mean both. */
function twice(text: string, tree: Node): TextProblem[] {
  const found: TextProblem[] = [];
  const look = (node: Node, path: JsonPath): void => {
    const seen = new Set<unknown>();
    for (const [i, child] of (node.children ?? []).entries()) {
      if (found.length === MAX_ERRORS) return;
      const [key, value] = node.type === 'object' ? child.children! : [undefined, child];
      const here = [...path, key === undefined ? i : String(key.value)];
      if (key !== undefined && seen.has(key.value)) {
        const problem = `“${showValue(key.value)}” stands twice in this object. Once is allowed.`;
        found.push({ ...placeAt(text, key.offset), path: formatJsonPath(here), problem });
      }
      seen.add(key?.value);
      if (value !== undefined) look(value, here);
    }
  };
  look(tree, []);
  return found;
}

/** Objects have no prototype, so that no name of a file means anything but itself. */
function valueOf(node: Node): unknown {
  if (node.type === 'array') return (node.children ?? []).map(valueOf);
  if (node.type !== 'object') return node.value as unknown;
  const object = Object.create(null) as Record<string, unknown>;
  for (const { children } of node.children ?? []) {
    if (children?.[1] !== undefined) object[String(children[0]!.value)] = valueOf(children[1]);
  }
  return object;
}

/** Of the innermost part of the path that is there. */
function placeIn(text: string, tree: Node, path: JsonPath, of: 'key' | 'value'): TextPosition {
  for (let length = path.length; length > 0; length--) {
    const node = findNodeAtLocation(tree, [...path.slice(0, length)]);
    if (node === undefined) continue;
    const property = node.parent?.type === 'property' ? node.parent : node;
    return placeAt(text, of === 'key' ? property.offset : node.offset);
  }
  return placeAt(text, tree.offset);
}

function placeAt(text: string, offset: number): TextPosition {
  const before = text.slice(0, offset);
  const begins = before.lastIndexOf('\n') + 1;
  return { line: before.split('\n').length, column: offset - begins + 1 };
}
