/** What kinds of expectation have in common: the servers they name, and the sentence where something differs. */
import * as v from 'valibot';
import type { Configuration, Log, ServerId } from '../../../raft/index.ts';
import type { History } from '../../../history/index.ts';
import type { SimNode } from '../../../sim/index.ts';
import { serverSchema, serverId, recordSchema } from '../values/schemas.ts';

/** Something of each server that is named. */
export function perServerSchema<Value extends v.GenericSchema>(what: string, description: string, value: Value) {
  return v.pipe(recordSchema(`“${what}”`, serverSchema('A server'), value), v.description(description));
}

/** What `judge` says of every server that is named, in one text; '' when nothing. */
export function checkEachServer<Value>(
  { world }: History,
  wanted: Readonly<Record<string, Value>>,
  judge: (node: SimNode, value: Value, name: string) => string,
): string {
  const said = Object.entries(wanted).map(([name, value]) => {
    const node = world.nodes[serverId(name) - 1];
    return node === undefined
      ? `There is no ${name}: the highest server id is S${world.nodes.length}.`
      : judge(node, value, name);
  });
  return said.filter((sentence) => sentence !== '').join(' ');
}

/** "S1’s commitIndex: expected 3, got 2." Returns '' if the two values are the same. */
export function describeMismatch(what: string, expected: string | number, actual: string | number): string {
  return expected === actual ? '' : `${what}: expected ${expected}, got ${actual}.`;
}

/** What its disk holds is all that is left of a server that is down. */
export const serverLog = ({ status, server: { persistent }, durable }: SimNode): Log =>
  (status === 'down' ? durable : persistent).log;

/** As files write it: the terms of the entries that it holds, which are those after its snapshot. */
export const logTermsText = ({ entries, length }: Log): string =>
  entries
    .slice(0, length)
    .map(({ term }) => term)
    .join(' ');

export const quoted = (terms: string): string => (terms === '' ? 'no entries' : `“${terms}”`);
export const serverOrNone = (server: number): string => (server === 0 ? 'none' : `S${server}`);

export const serverListText = (ids: readonly ServerId[]): string => ids.map(serverOrNone).join(' ') || 'none';
/** As files write it. */
export const configurationText = ({ voters, outgoing }: Pick<Configuration, 'voters' | 'outgoing'>): string =>
  (outgoing.length === 0 ? [voters] : [outgoing, voters]).map(serverListText).join(' -> ');
