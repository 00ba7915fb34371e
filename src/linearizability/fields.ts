/** The fields of one line of a history file, each read as what it must be. */
import { isNumeral, textOf } from './numbers.ts';
import type { Value } from './types.ts';

/** What is wrong with a line, in a sentence. */
export class BadLine extends Error {}

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi;
const LONGEST_SHOWN = 40;

export class Fields {
  readonly #values: ReadonlyMap<string, unknown>;
  /** The same with numbers as they were written, since `JSON.parse` rounds them. */
  readonly #written: ReadonlyMap<string, unknown>;

  constructor(line: string) {
    this.#values = parse(line);
    this.#written = parse(line.replace(STRING_OR_NUMBER, (token) => (token.startsWith('"') ? token : `"${token}"`)));
  }

  get names(): string[] {
    return [...this.#values.keys()];
  }

  /** Undefined if the line has no such field. */
  raw(name: string): unknown {
    return this.#values.get(name);
  }

  text(name: string, wanted = 'a text or a number'): string {
    const value = this.raw(name);
    if (typeof value === 'number') return textOf(this.#written.get(name) as string);
    if (typeof value === 'string' || typeof value === 'boolean') return String(value);
    throw this.#wrong(name, wanted);
  }

  value(name: string): Value {
    return this.raw(name) === null ? null : this.text(name, 'a text, a number or null');
  }

  /** One of `words`, in any case. */
  word<Word extends string>(name: string, words: readonly Word[]): Word {
    const wanted = `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
    const given = this.text(name, wanted).trim().toLowerCase();
    const word = words.find((known) => known === given);
    if (word === undefined) throw this.#wrong(name, wanted);
    return word;
  }

  /** With all its digits. It may stand in quotes, as many programs write numbers of 64 bits. */
  numeral(name: string): string {
    const text = this.text(name, 'a number').trim();
    if (!isNumeral(text)) throw this.#wrong(name, 'a number');
    return text;
  }

  #wrong(name: string, wanted: string): BadLine {
    const value = this.raw(name);
    if (value === undefined) return new BadLine(`“${name}” is missing. It must be ${wanted}.`);
    return new BadLine(`“${name}” must be ${wanted}, not ${shown(value)}.`);
  }
}

function shown(value: unknown): string {
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'an object';
  if (typeof value !== 'string') return String(value);
  return JSON.stringify(value.length > LONGEST_SHOWN ? `${value.slice(0, LONGEST_SHOWN)}…` : value);
}

function parse(line: string): Map<string, unknown> {
  const advice =
    'Each line must be one operation, such as {"client":0,"op":"put","key":"x","value":"1","call":1,"return":2}.';
  if (!line.startsWith('{')) throw new BadLine(`This is not a JSON object. ${advice}`);
  try {
    return new Map(
      Object.entries(JSON.parse(line) as object).map(([name, value]) => [name.trim().toLowerCase(), value]),
    );
  } catch {
    throw new BadLine(`${line.endsWith('}') ? 'This is not valid JSON' : 'This line does not end with }'}. ${advice}`);
  }
}
