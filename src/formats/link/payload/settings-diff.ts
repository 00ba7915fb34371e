/** Options and dials as what differs from those that links began with: name, value, name, value ... */
import { NewerLinkError, InvalidLinkError } from './errors.ts';
import { decodeKeyword, isList, encodeKeyword } from './values.ts';
import { linkMessages } from '../messages.ts';

/** What `base` does not know always travels; a list that is empty says nothing. */
export function encodeDiff(values: object, base: Readonly<Record<string, unknown>>): readonly unknown[] {
  return Object.entries<unknown>({ ...values })
    .filter(([name, value]) => base[name] !== value && !(Array.isArray(value) && value.length === 0))
    .flatMap(([name, value]) => [encodeKeyword(name), value]);
}

/** As they stood there, on top of `base`: whoever calls it has them parsed. */
export function decodeDiff(raw: unknown, base: Readonly<Record<string, unknown>>): Record<string, unknown> {
  if (!isList(raw)) throw new InvalidLinkError(linkMessages.optionsUnreadable);
  const values = { ...base };
  for (let i = 0; i < raw.length; i += 2) {
    const name = decodeKeyword(raw[i]);
    if (typeof name !== 'string') throw new InvalidLinkError(linkMessages.optionsUnreadable);
    values[name] = raw[i + 1];
  }
  return values;
}

/** Parsing leaves out what it does not know; a run without it would be another. */
export function requireKnownKeys(given: Record<string, unknown>, understood: object): void {
  if (Object.keys(given).some((name) => !(name in understood))) throw new NewerLinkError(linkMessages.unknownWord);
}
