/**
 * Scripts of Raft are told in lines: `crash S1`, `add S4 learner`, `joint {S1,S2,S3}->{S3,S4,S5}`. Under `do` those mean
 * what they say which name one server, or who the members are to be.
 */
import * as v from 'valibot';
import { isRecord } from '../../../sim/util/validation.ts';

/** For editors, which know the page's own form of a file. */
export const SHORTHAND_PATTERN = v.pipe(v.string(), v.regex(/^(add|remove|replace|joint)( |$)|^[a-zA-Z]+ S\d+$/));

/** What commands are called in scripts. */
const NAMES: ReadonlyMap<string, string> = new Map([
  ['add', 'addServer'],
  ['remove', 'removeServer'],
  ['replace', 'replaceServer'],
  ['joint', 'changeMembers'],
]);

/** What is no such line stays as it is. */
export function expandShorthand(step: unknown): unknown {
  if (!isRecord(step) || typeof step['do'] !== 'string') return step;
  const [, word = '', rest = ''] = /^\s*([a-z]+)(?:\s+(\S.*?))?\s*$/i.exec(step['do']) ?? [];
  const name = NAMES.get(word.toLowerCase());
  if (name === undefined) return /^S?\d+$/i.test(rest) ? { ...step, do: word, server: rest } : step;
  return { ...step, do: name, ...(rest !== '' && argsOf(name, rest)) };
}

function argsOf(name: string, text: string): object {
  // Who the old members are is known.
  if (name === 'changeMembers') return { voters: text.split(/->|→/).at(-1) };
  const [, server = '', learner] = /^(.*?)\s*(learner)?$/i.exec(text) ?? [];
  return { ...(server !== '' && { server }), ...(learner !== undefined && { as: 'learner' }) };
}
