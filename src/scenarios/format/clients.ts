/** A client, in the ways in which people name it. */
import * as v from 'valibot';
import { show } from '../../sim/commands/parse.ts';
import { MOST_CLIENTS } from '../../sim/dials.ts';
import { count, isBare, listOf, readAs } from './values.ts';

/** Of what `client` has let pass. */
export const clientId = (name: string): number => Number(name.slice(1));
export const clientName = (id: number): string => `C${id}`;

const NAMES = Array.from({ length: MOST_CLIENTS }, (_, i) => clientName(i + 1));
const SHORT_CLIENT = /^\s*[Cc]?\s*([1-9]\d?)\s*$/;

/** "C2"; also `c2`, `C 2` and 2. */
export function client(label: string): v.GenericSchema<string> {
  const problem = ({ input }: { input: unknown }): string =>
    `${label} must be a client from "C1" to "${clientName(MOST_CLIENTS)}", not “${show(input)}”.`;
  return readAs(
    v.picklist(NAMES, problem),
    (value) => (isBare(value) ? String(value).replace(SHORT_CLIENT, 'C$1') : value),
    v.union([v.pipe(v.string(), v.regex(SHORT_CLIENT)), count(1, MOST_CLIENTS)]),
  );
}

/** Several: a list, or "C1 C2", "C1, C2". */
export function clients(label: string): v.GenericSchema<string[]> {
  const read = (value: unknown): unknown =>
    typeof value === 'string' ? (value.match(/(?:C\s+)?[^\s,;]+/gi) ?? []) : value;
  return readAs(listOf(label, client(label), MOST_CLIENTS), read, v.pipe(v.string(), v.regex(/^[Cc\d\s,;]*$/)));
}
