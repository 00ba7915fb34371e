/** The slots for servers, by the story's own names. */
import type { ServerId } from '#raft/core/types.ts';
import { MAX_SERVER_ID } from '#sim/commands/params.ts';
import { formatList } from '#sim/util/english.ts';
import { valueForErrorMessage } from '#sim/util/validation.ts';
import { nameKey, type ServerNames, serverNameOf, serverNamesProblem } from '../../../server-names.ts';
import type { Slot } from './patterns.ts';
import type { Token } from '../source/tokens.ts';

/** These words have a meaning of their own, so they can't name a server or a key. */
export const KEYWORDS: ReadonlySet<string> = new Set(
  `again all an and as at between by candidate check client cluster down entries entry everyone follower followers for from has in
  index is leader learner learners log losing majority new no node nodes none not of old on once others rest server servers
  term to twice up using via vote voter voters votes with without`.split(/\s+/),
);
export const SERVER_NOUNS: readonly string[] = ['server', 'node', 'peer', 'replica', 'member'];

/** A string is the name of a server that the line adds. */
export type ServerRef = ServerId | string;
type Reading<Value> = readonly [value: Value, end: number];

const numberIn = (name: string): string | undefined => /\d+$/.exec(name)?.[0];
const findName = (names: ServerNames, text: string): ServerId => names.map(nameKey).indexOf(nameKey(text)) + 1;

/** "node 1" can be `node-1`, `n1` or `1`. */
function readServer(
  names: ServerNames,
  tokens: readonly Token[],
  start: number,
  mayBeNew: boolean,
): Reading<ServerRef> | null {
  const first = tokens[start];
  const second = tokens[start + 1];
  if (!first?.word) return null;
  const isNumbered = second !== undefined && /^\d+$/.test(second.word);
  if (second?.word && SERVER_NOUNS.includes(first.word)) {
    const numbered = names.flatMap((name, i) => (numberIn(name) === second.word ? i + 1 : []));
    const id =
      findName(names, first.text + second.text) ||
      findName(names, second.text) ||
      (numbered.length === 1 && numbered[0]);
    if (id) return [id, start + 2];
    return mayBeNew ? readServer(names, tokens, start + 1, true) : null;
  }
  if (isNumbered && !/\d$/.test(first.text) && findName(names, first.text + second.text))
    return [findName(names, first.text + second.text), start + 2];
  if (findName(names, first.text)) return [findName(names, first.text), start + 1];
  const isKeyword = KEYWORDS.has(first.word) || first.word === 'through';
  const isNew = mayBeNew && !isKeyword && serverNamesProblem([first.text]) === '';
  return isNew ? [first.text, start + 1] : null;
}

/** Splits a name that counts up, such as n3 or B, into its series and its place in that. */
function placeInSeries(name: string): readonly [series: string, place: number] | undefined {
  const number = numberIn(name);
  if (number !== undefined) return [nameKey(name.slice(0, -number.length)), Number(number)];
  const [, prefix = '', letter] = /^(.*[_-])?(\p{L})$/u.exec(name) ?? [];
  if (letter === undefined) return undefined;
  return [`${prefix} ${letter === letter.toLowerCase() ? 'a' : 'A'}`, letter.codePointAt(0)!];
}

/** n1-n4 has the servers whose names lie between its ends. If they don't count up, the story's own order decides. */
function readRange(names: ServerNames, token: Token | undefined): readonly ServerId[] {
  const ends = (token?.word ? token.text : '').split(/[-–]|\.\./).map((end) => findName(names, end));
  if (ends.length !== 2 || ends.includes(0)) return [];
  const [first, last] = ends as [ServerId, ServerId];
  const ids = names.map((_, i) => i + 1);
  const [from, to] = ends.map((id) => placeInSeries(names[id - 1]!));
  if (from === undefined || from[0] !== to?.[0] || from[1] > to[1])
    return ids.filter((id) => id >= first && id <= last);
  return ids.filter((id) => {
    const [series, place = 0] = placeInSeries(names[id - 1]!) ?? [];
    return series === from[0] && place >= from[1] && place <= to[1];
  });
}

/** Returns the list and each of its beginnings, longest first. Braces around it count only for the whole list. */
function readList(
  names: ServerNames,
  tokens: readonly Token[],
  start: number,
  mayBeNew = false,
): readonly Reading<readonly ServerRef[]>[] {
  const hasBraces = tokens[start]?.word === '{';
  const isPlural = SERVER_NOUNS.some((noun) => tokens[start]?.word === `${noun}s`);
  const readings: Reading<readonly ServerRef[]>[] = [];
  for (let position = start + Number(hasBraces || isPlural); readings.length <= MAX_SERVER_ID;) {
    const server = readServer(names, tokens, position, mayBeNew);
    const range = readRange(names, tokens[position]);
    const isRange = range.length > 0 && typeof server?.[0] !== 'number';
    if (server === null && !isRange) break;
    const end = isRange ? position + 1 : server![1];
    readings.unshift([[...(readings[0]?.[0] ?? []), ...(isRange ? range : [server![0]])], end]);
    position = end + Number(tokens[end]?.word === 'and');
  }
  if (!hasBraces) return readings;
  return readings[0] && tokens[readings[0][1]]?.word === '}' ? [[readings[0][0], readings[0][1] + 1]] : [];
}

/** A file's "S2" is printed like the id 2. */
const nameOf = (names: ServerNames, server: ServerId | string): string =>
  serverNameOf(names, Number(String(server).replace('S', '')));
export const namesText = (names: ServerNames, servers: readonly (ServerId | string)[]): string =>
  formatList(
    servers.map((server) => nameOf(names, server)),
    'and',
  );

const explainUnknown =
  (names: ServerNames): NonNullable<Slot['explain']> =>
  ({ text, word }) =>
    !KEYWORDS.has(word) &&
    !findName(names, text) &&
    /^(\p{L}|\p{Lu}\p{Ll}*|[\p{L}_-]*\d+)$/u.test(text) &&
    `There is no server “${valueForErrorMessage(text)}”. The servers are ${formatList(names, 'and')}. A line such as “servers: A B C” names them.`;

export const serverSlot = (names: ServerNames, mayBeNew = false): Slot => ({
  read: (tokens, start) => [readServer(names, tokens, start, mayBeNew)].filter((reading) => reading !== null),
  print: (server: ServerId | string) => (server ? nameOf(names, server) : ''),
  explain: explainUnknown(names),
});

export const serverListSlot = (names: ServerNames, mayBeNew = false): Slot => ({
  read: (tokens, start) => readList(names, tokens, start, mayBeNew),
  print: (servers: readonly (ServerId | string)[] | ServerId) => namesText(names, [servers].flat()),
  explain: explainUnknown(names),
});

export interface Sides {
  readonly sides: readonly (readonly ServerId[])[];
  /** Whether the line says that the unlisted servers form another side. */
  readonly hasRest: boolean;
}

const SIDE_SEPARATORS: readonly (string | undefined)[] = ['from', '|', '/', 'vs', 'vs.', 'versus'];

export const sidesSlot = (names: ServerNames): Slot => ({
  read(tokens, start) {
    const readings: Reading<Sides>[] = [];
    for (let position = start, sides: Sides['sides'] = []; ;) {
      if (sides.length > 0 && ['rest', 'others'].includes(tokens[position]?.word ?? ''))
        return [[{ sides, hasRest: true }, position + 1]];
      const [side] = readList(names, tokens, position);
      if (side === undefined) return readings;
      const [servers, end] = side;
      sides = [...sides, servers as readonly ServerId[]];
      readings.unshift([{ sides, hasRest: false }, end]);
      const next = tokens[end]?.word;
      const isBraced = tokens[end - 1]!.word === '}';
      if (!SIDE_SEPARATORS.includes(next) && !isBraced) return readings;
      position = end + Number(SIDE_SEPARATORS.includes(next) || next === 'and');
    }
  },
  print: (sides: Sides['sides']) =>
    [...sides.map((side) => namesText(names, side)), ...(sides.flat().length < names.length ? ['the rest'] : [])].join(
      ' from ',
    ),
  explain: explainUnknown(names),
});
