/** The fields of one record, in any syntax. Each accessor checks the type and throws `BadRecord`. */
import type { Value } from '../linearizability/types.ts';
import { listed } from '../sim/english.ts';
import { isNumeral } from './numbers.ts';
import { BadRecord, type Span } from './types.ts';

/** Stands for a nested object, map or set. No field may hold one, so its content is not kept. */
export const NESTED: unique symbol = Symbol('nested');

/** EDN keywords and symbols are strings without the colon. Numbers that a double would round are strings too. */
export type Datum = string | number | boolean | null | typeof NESTED | readonly Datum[];

const MAX_SHOWN = 40;

export class Fields {
  readonly span: Span;
  /** By lowercase name. */
  readonly values = new Map<string, Datum>();

  constructor(span: Span) {
    this.span = span;
  }

  add(writtenName: string, value: Datum): void {
    const name = writtenName.trim().toLowerCase();
    const earlier = this.values.get(name);
    if (earlier !== undefined && earlier !== value) {
      throw this.error(`${quoteName(name)} appears twice, as ${showDatum(earlier)} and as ${showDatum(value)}.`);
    }
    this.values.set(name, value);
  }

  /** Undefined if the record has no such field. */
  raw(name: string): Datum | undefined {
    return this.values.get(name);
  }

  text(name: string, expected = 'a string or a number', datum: Datum | undefined = this.raw(name)): string {
    if (isScalar(datum)) return String(datum);
    throw this.wrongType(name, expected, datum);
  }

  /** `datum` is the field's value, or a part of it. */
  value(name: string, datum: Datum | undefined = this.raw(name)): Value {
    return datum === null ? null : this.text(name, 'a string, a number or null', datum);
  }

  /** The meaning of the field's word, in any letter case. */
  choice<Meaning>(name: string, meanings: ReadonlyMap<string, Meaning>): Meaning {
    const datum = this.raw(name);
    const meaning = isScalar(datum) ? meanings.get(String(datum).trim().toLowerCase().replace(/^:/, '')) : undefined;
    if (meaning === undefined) throw this.wrongType(name, listed([...meanings.keys()], 'or'));
    return meaning;
  }

  /** A number with all its digits. It may be in quotes, as many programs write 64-bit numbers. */
  numeral(name: string): string {
    const text = this.text(name, 'a number').trim();
    if (!isNumeral(text)) throw this.wrongType(name, 'a number');
    return text;
  }

  /** A client or process: a number stays a number. */
  label(name: string): number | string {
    const datum = this.raw(name);
    return typeof datum === 'number' ? datum : this.text(name);
  }

  error(problem: string): BadRecord {
    return new BadRecord(this.span, problem);
  }

  wrongType(name: string, expected: string, datum: Datum | undefined = this.raw(name)): BadRecord {
    if (datum === undefined) return this.error(`“${name}” is missing. It must be ${expected}.`);
    return this.error(`“${name}” must be ${expected}, not ${showDatum(datum)}.`);
  }
}

export const isScalar = (datum: Datum | undefined): datum is string | number | boolean =>
  typeof datum === 'string' || typeof datum === 'number' || typeof datum === 'boolean';

export const isList = (datum: Datum | undefined): datum is readonly Datum[] => Array.isArray(datum);

const shorten = (text: string): string => (text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN)}…` : text);

export const quoteName = (name: string): string => `“${shorten(name)}”`;

export function showDatum(datum: Datum): string {
  if (datum === NESTED) return 'an object';
  if (isList(datum)) return 'a list';
  return typeof datum === 'string' ? JSON.stringify(shorten(datum)) : String(datum);
}
