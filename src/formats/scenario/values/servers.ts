/** Several servers at once, in the ways in which people name them. */
import * as v from 'valibot';
import { MAX_SERVER_ID } from '../../../sim/commands/params.ts';
import { serverLimitNote } from '../../../sim/commands/parse.ts';
import { showValue } from '../../../sim/util/validation.ts';
import { plainIntegerSchema, isScalar, lenientSchema, serverSchema, serverId, serverName } from './schemas.ts';

/** Several servers, in whatever way people name them: "S3 S4 S5", "S3-S5", "{S3,S4,S5}", [3, "S4-S5"]. */
export function serverListSchema(label: string) {
  const problem = ({ input }: { input: unknown }) =>
    `${label} must be a list of servers such as "S1 S2 S3" or "S1-S3", not “${showValue(input)}”.${serverLimitNote(input)}`;
  const schema = v.pipe(
    v.array(serverSchema(label), problem),
    v.maxLength(
      MAX_SERVER_ID,
      ({ input }) => `${label} can have at most ${MAX_SERVER_ID} items, but it has ${input.length}.`,
    ),
  );
  const also = v.union([
    v.pipe(v.string(), v.regex(/^(?:[Ss\d\s,;.{}–-]|and)*$/)),
    plainIntegerSchema(1, MAX_SERVER_ID),
  ]);
  return lenientSchema(schema, (value) => serversIn(value) ?? value, also);
}

/** A configuration: "S1 S2 S3", or "S1 S2 S3 -> S3 S4 S5" during joint consensus. */
export function configurationSchema(label: string) {
  const problem = ({ input }: { input: unknown }) =>
    `${label} must be a list of servers such as "S1 S2 S3", or a joint configuration such as "S1 S2 S3 -> S3 S4 S5", not “${showValue(input)}”.${serverLimitNote(input)}`;
  const read = (value: unknown) => {
    const groups = typeof value === 'string' ? value.split(/->|→/) : [value];
    const named = groups.map(serversIn);
    return named.includes(null) ? value : named.map((group) => inOrder(group!).join(' ')).join(' -> ');
  };
  return lenientSchema(
    v.pipe(
      v.string(problem),
      v.regex(MEMBERS, problem),
      v.check((text) => !MEMBERS.test(text) || serverLimitNote(text) === '', problem),
    ),
    read,
    v.union([v.string(), v.array(serverSchema(label))]),
  );
}
const MEMBERS = /^(S\d+( S\d+)*( -> S\d+( S\d+)*)?)?$/;
const inOrder = (names: readonly string[]): string[] => [...new Set(names)].sort((a, b) => serverId(a) - serverId(b));

/** Their names one by one; null where something else stands there. */
function serversIn(value: unknown): readonly string[] | null {
  if (!Array.isArray(value)) return isScalar(value) ? joined(wordsOf(String(value)).map(rangeOf)) : null;
  return joined(value.map((part: unknown) => (isScalar(part) ? serversIn(part) : null)));
}

const wordsOf = (text: string): readonly string[] =>
  text
    .replaceAll(/[{}]|\band\b/gi, ' ')
    .replaceAll(/(?<=S)\s+(?=\d)/gi, '')
    .replaceAll(/\s*(?:[-–]|\.{2,3})\s*/g, '-')
    .split(/[\s,;]+/)
    .filter((word) => word !== '');

/** "S3", "3", "S3-S5". */
function rangeOf(word: string): readonly string[] | null {
  const [, first, last = first] = /^S?([1-9]\d?)(?:-S?([1-9]\d?))?$/i.exec(word) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (!(from <= to && to <= MAX_SERVER_ID)) return null;
  return Array.from({ length: to - from + 1 }, (_, i) => serverName(from + i));
}

const joined = (lists: readonly (readonly string[] | null)[]): readonly string[] | null =>
  lists.includes(null) ? null : lists.flatMap((list) => list!);
