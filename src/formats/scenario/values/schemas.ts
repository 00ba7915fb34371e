/**
 * What single values look like in a file, as schemas with the sentence that says what is allowed. Times are
 * milliseconds with decimals down to the microsecond, servers are "S1".
 */
import * as v from 'valibot';
import { serverLimitNote } from '../../../sim/commands/parse.ts';
import { MAX_RUN_TIME } from '../../../sim/util/time.ts';
import type { Micros } from '../../../sim/index.ts';
import { isRecord, showValue } from '../../../sim/util/validation.ts';
import { formerName, otherName, standardName } from '../../former-names.ts';
import { unknownNameMessage } from './suggestions.ts';
import { codePointLabel } from './plain-text.ts';

/** What a run may last, in milliseconds. */
export const MAX_DURATION_MS = MAX_RUN_TIME / 1000;
/** The largest index or number that anybody writes. */
export const MAX_NUMBER = 1_000_000_000;
const US = 1000;

export const toMicros = (ms: number): Micros => Math.round(ms * US);
export const toMilliseconds = (time: Micros): number => time / US;

/**
 * A schema for what people write in several ways: `read` makes the one form of it that `schema` takes, and leaves alone
 * what it does not know. `also` says to editors what else may stand there.
 */
export function lenientSchema<Schema extends v.GenericSchema>(
  schema: Schema,
  read: (value: unknown) => unknown,
  also?: v.GenericSchema,
): Schema {
  const run: Schema['~run'] = (dataset, config) => schema['~run']({ value: read(dataset.value) }, config);
  return describedAs({ ...schema, '~run': run }, also === undefined ? schema : v.union([schema, also]));
}

/** A schema that parses like `schema`, but appears as `description` in the JSON Schema for editors. */
function describedAs<Schema extends v.GenericSchema>(schema: Schema, description: v.GenericSchema): Schema {
  return { ...(description as Schema), '~run': schema['~run'].bind(schema) };
}

const deprecated = (schema: v.GenericSchema): v.GenericSchema => v.pipe(schema, v.metadata({ deprecated: true }));

const NUMBER = /^\s*-?\d+(\.\d+)?\s*$/;
/** In quotes, too. */
export function numberSchema<Schema extends v.GenericSchema>(schema: Schema): Schema {
  const read = (value: unknown) => (typeof value === 'string' && NUMBER.test(value) ? Number(value) : value);
  return lenientSchema(schema, read, v.pipe(v.string(), v.regex(NUMBER)));
}

export function millisecondsSchema(label: string, min: number, max: number) {
  const problem = ({ input }: { input: unknown }) =>
    `${label} must be a number of milliseconds from ${min} to ${max}, such as 20 or 1288.5, not “${showValue(input)}”.`;
  return numberSchema(
    v.pipe(
      v.number(problem),
      v.minValue(min, problem),
      v.maxValue(max, problem),
      v.check(
        (ms) => Math.abs(ms * US - Math.round(ms * US)) < 1e-3,
        `${label} can have at most three decimal places.`,
      ),
    ),
  );
}

export function integerSchema(label: string, min: number, max: number) {
  const problem = ({ input }: { input: unknown }) =>
    `${label} must be a whole number from ${min} to ${max}, not “${showValue(input)}”.`;
  return numberSchema(
    v.pipe(v.number(problem), v.integer(problem), v.minValue(min, problem), v.maxValue(max, problem)),
  );
}

/** One of `words`, by its standard or its former name. Case doesn't matter, as in links. */
export function keywordSchema<const Words extends readonly string[]>(label: string, words: Words) {
  const names = words.map(standardName);
  const schema = v.picklist(words, ({ input }) => unknownNameMessage(`${label} cannot be`, input, names));
  const find = (text: string) =>
    words.find((word) => [word, otherName(word)].some((name) => name.toLowerCase() === text.toLowerCase()));
  const read = (value: unknown) => (typeof value === 'string' ? (find(value) ?? value) : value);
  return describedAs(lenientSchema(schema, read), namesSchema(words));
}

/** The name of a step or a condition: `id` or its other name. */
export function kindSchema(id: string): v.GenericSchema {
  const read = (value: unknown) => (value === otherName(id) ? id : value);
  return describedAs(lenientSchema(v.literal(id), read), namesSchema([id]));
}

/** What editors accept for `words`: the standard names and, marked as deprecated, the former ones. */
function namesSchema(words: readonly string[]): v.GenericSchema {
  const names = words.map(standardName);
  const standard = names.length === 1 ? v.literal(names[0]!) : v.picklist(names);
  const former = words.flatMap((word) => formerName(word) ?? []);
  return former.length === 0 ? standard : v.union([standard, deprecated(v.picklist(former))]);
}

/** Control characters and halves of pairs. Signs without a shape of their own join emoji and letters. */
const CONTROL = /(?!\n)[\p{Cc}\p{Cs}]/u;

/** Lines of prose; `lineSchema` allows only one. */
export function proseSchema(label: string, most: number) {
  const schema = v.pipe(
    v.string(({ input }) => `${label} must be text in double quotes, not “${showValue(input)}”.`),
    v.maxLength(most, ({ input }) => `${label} can have at most ${most} characters, but it has ${input.length}.`),
    v.check(
      (text) => !CONTROL.test(text),
      ({ input }) =>
        `${label} must not contain control characters, but it contains ${codePointLabel(CONTROL.exec(input)![0])}.`,
    ),
  );
  const read = (value: unknown) =>
    typeof value === 'string' ? value.replaceAll(/\r\n?/g, '\n').replaceAll('\t', ' ') : value;
  return lenientSchema(schema, read);
}

export function lineSchema(label: string, most: number) {
  return v.pipe(
    proseSchema(label, most),
    v.nonEmpty(`${label} must not be empty.`),
    v.check((text) => !text.includes('\n'), `${label} must fit on one line.`),
  );
}

export function booleanSchema(label: string) {
  const schema = v.boolean(({ input }) => `${label} must be true or false, not “${showValue(input)}”.`);
  const read = (value: unknown) => (isYes(value) ? true : isNo(value) ? false : value);
  return lenientSchema(schema, read, v.picklist(['true', 'false', 'on', 'off']));
}
const isYes = (value: unknown): boolean => value === true || value === 'true' || value === 'on';
const isNo = (value: unknown): boolean => value === false || value === 'false' || value === 'off';

/** The same as a word: of a switch that a command turns. */
export function onOffSchema(label: string) {
  const read = (value: unknown) => (isYes(value) ? 'on' : isNo(value) ? 'off' : value);
  return lenientSchema(
    keywordSchema(label, ['on', 'off']),
    read,
    v.union([v.boolean(), v.picklist(['true', 'false'])]),
  );
}

/** A whole number needs no quotes. */
export function textSchema(label: string) {
  const schema = v.string(({ input }) => `${label} must be text in double quotes, not “${showValue(input)}”.`);
  const read = (value: unknown) => (Number.isSafeInteger(value) ? String(value) : value);
  return lenientSchema(schema, read, v.pipe(v.number(), v.integer()));
}

/** One thing is a list of one. */
export function listSchema<Item extends v.GenericSchema>(label: string, item: Item, most: number) {
  const schema = v.pipe(
    v.array(item),
    v.maxLength(most, ({ input }) => `${label} can have at most ${most} items, but it has ${input.length}.`),
  );
  return lenientSchema(schema, (value) => (Array.isArray(value) ? value : [value]), item);
}

/** What something is called by others. */
export function labelSchema(what: string) {
  const problem = ({ input }: { input: unknown }) =>
    `${what} must be lowercase words or numbers joined by hyphens, such as "third-vote", not “${showValue(input)}”.`;
  return v.pipe(v.string(problem), v.maxLength(60, problem), v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, problem));
}

/** An object with these fields and no others, each by its standard or its former name. `label` names it: "A step". */
export function objectSchema<const Entries extends v.ObjectEntries>(label: string, entries: Entries) {
  const keys = Object.keys(entries);
  const renamed = keys.filter((key) => otherName(key) !== key);
  const schema = v.strictObject(entries, ({ expected, received, input }) => {
    if (expected === 'never') {
      const twice = renamed.find((key) => otherName(key) === input);
      return twice === undefined
        ? unknownNameMessage(`${label} has no field`, input, keys.map(standardName))
        : `“${formerName(twice)}” is the former name of “${standardName(twice)}”. Use only one of them.`;
    }
    if (received === 'undefined') return `${label} requires the field “${standardName(expected.slice(1, -1))}”.`;
    return `${label} must be an object in braces, not “${showValue(input)}”.`;
  });
  if (renamed.length === 0) return withoutLists(schema);
  const read = (value: unknown) => (isRecord(value) ? withKeys(value, renamed) : value);
  return describedAs(withoutLists(lenientSchema(schema, read)), v.strictObject(withBothNames(entries)));
}

/** Renames the fields that `object` has under the other name of one of `keys`. If it has both names, both stay. */
function withKeys(object: Readonly<Record<string, unknown>>, keys: readonly string[]): Record<string, unknown> {
  const keyFor = (name: string) => keys.find((key) => otherName(key) === name && !(key in object)) ?? name;
  return Object.fromEntries(Object.entries(object).map(([name, value]) => [keyFor(name), value]));
}

/** For editors: a renamed field is optional under each name, and the reader checks that one is there. */
function withBothNames(entries: v.ObjectEntries): v.ObjectEntries {
  return Object.fromEntries(
    Object.entries(entries).flatMap(([key, schema]) => {
      const former = formerName(key);
      if (former === undefined) return [[key, schema]];
      const formerField = deprecated(v.pipe(v.unknown(), v.description(`The former name of “${standardName(key)}”.`)));
      return [
        [standardName(key), v.exactOptional(schema as v.GenericSchema)],
        [former, v.exactOptional(formerField)],
      ];
    }),
  );
}

/** An object with names of one kind, each with a value of one kind. `like`: how it may look. */
export function recordSchema<Key extends v.GenericSchema<string, string>, Value extends v.GenericSchema>(
  label: string,
  key: Key,
  value: Value,
  like = '',
) {
  const such = like === '' ? '' : `, such as ${like}`;
  const schema = v.record(
    key,
    value,
    ({ input }) => `${label} must be an object in braces${such}, not “${showValue(input)}”.`,
  );
  const hasEachOnce = (input: unknown) => {
    const names = Object.keys(input ?? {}).map((name) => v.safeParse(key, name).output);
    return new Set(names).size === names.length;
  };
  return v.pipe(
    v.unknown(),
    v.check(hasEachOnce, `${label} has the same key twice, in two different spellings.`),
    withoutLists(schema),
  );
}

/** The package would take a list for an object. */
function withoutLists<Schema extends v.GenericSchema>(schema: Schema): Schema {
  return lenientSchema(schema, (value) => (Array.isArray(value) ? 'a list' : value));
}

const SERVER = /^S([1-9]|[1-4]\d|5[01])$/;
const SHORT_SERVER = /^\s*[Ss]?\s*([1-9]\d?)\s*$/;

/** Also `s1`, `S 1` and 1. */
export function serverSchema(label: string) {
  const problem = ({ input }: { input: unknown }) =>
    `${label} must be a server such as "S3", not “${showValue(input)}”.${serverLimitNote(input)}`;
  const schema = v.pipe(v.string(problem), v.regex(SERVER, problem));
  const read = (value: unknown) => (isScalar(value) ? String(value).replace(SHORT_SERVER, 'S$1') : value);
  return lenientSchema(schema, read, v.union([v.pipe(v.string(), v.regex(SHORT_SERVER)), plainIntegerSchema(1, 51)]));
}

export const isScalar = (value: unknown): value is string | number =>
  typeof value === 'string' || typeof value === 'number';
/** Without quotes. */
export const plainIntegerSchema = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

/** For a name that `serverSchema` accepted. */
export const serverId = (name: string): number => Number(name.slice(1));
export const serverName = (id: number): string => `S${id}`;
