/** Any word can name a new server, so this finds the words in a list of servers that were not meant as names. */
import { valueForErrorMessage } from '../../../sim/util/validation.ts';
import { nameKey, type ServerNames } from '../../server-names.ts';
import { SERVER_NOUNS } from './server-slots.ts';
import { STEP_PHRASES } from './step-phrases.ts';
import { wordsOf } from './patterns.ts';
import type { Token } from './tokens.ts';
import { INTEGER } from './value-slots.ts';

const NOUNS: readonly string[] = [...SERVER_NOUNS, 'host', 'instance', 'machine'];
/** These words don't name a server even among names such as alice and bob. */
const NEVER_NAMES: readonly string[] = ['only', 'instead', 'too', ...NOUNS.map((noun) => `${noun}s`)];
const FUNCTION_WORDS: ReadonlySet<string> = new Set([
  ...NEVER_NAMES,
  ...'also another back both but except first later more nonvoting now some then total'.split(' '),
]);
const STEP_WORDS: ReadonlySet<string> = new Set(
  STEP_PHRASES.flatMap(({ patterns }) => patterns.flatMap(wordsOf)).filter((word) => !NOUNS.includes(word)),
);

const isLetter = (text: string): boolean => /^\p{L}$/u.test(text);
const isDigits = (text: string): boolean => /^\d+$/.test(text);
const isWord = (text: string): boolean => /^\p{L}{2,}$/u.test(text);
const isAdverb = (text: string): boolean => /^[a-z]{5,}ly$/.test(text);
const isLowercaseWord = (text: string): boolean => /^\p{Ll}{2,}$/u.test(text);
const numberOf = (text: string): number | undefined =>
  INTEGER.read([{ text, word: text.toLowerCase() }], 0, {})[0]?.[0] as number | undefined;
const isNumberWord = (text: string): boolean => isWord(text) && numberOf(text) !== undefined;

/** For `servers: …`. Returns '' unless the first or the last of the names seems to be the number of servers. */
export function countProblem(names: ServerNames): string {
  const [first, second] = names.map(numberOf);
  const last = numberOf(names.at(-1)!);
  const endsWithCount = last === names.length - 1 && names.slice(0, -1).every((name) => numberOf(name) === undefined);
  const count = endsWithCount ? last : second === undefined && names.length > 1 && first;
  return count ? `Give either the number of servers, as in “servers: ${count}”, or only their names.` : '';
}

/** For `servers: …`. Returns '' if all of the names seem to be meant as names. */
export function firstNamesProblem(names: ServerNames): string {
  const isStray = (word: string): boolean =>
    names.every(isWord) ? NEVER_NAMES.includes(word) : FUNCTION_WORDS.has(word);
  const stray = names.find((name) => isStray(name.toLowerCase()));
  return stray === undefined
    ? ''
    : `“${stray}” doesn’t look like a server’s name. Write only the names, as in “servers: A B C”.`;
}

/** For a step that adds the servers `added`. Returns '' if all of them seem to be meant as names. */
export function newNamesProblem(tokens: readonly Token[], added: readonly string[], known: ServerNames): string {
  const range = added.find((name) => /^(?:\p{Lu}-\p{Lu}|\p{Ll}-\p{Ll})$/u.test(name) && name[0]! < name[2]!);
  if (range !== undefined) return `“${range}” is a range, which can’t include a new server.`;
  const hasWordNames = known.some(isLowercaseWord);
  const isListed = (token: Token | undefined): token is Token =>
    token !== undefined && [...added, ...known].some((name) => nameKey(name) === nameKey(token.text));
  const stray = tokens.find(({ text, word, followsComma }, i) => {
    const previous = followsComma ? undefined : tokens[i - 1];
    const next = tokens[i + 1]?.followsComma ? undefined : tokens[i + 1];
    if (word === 'a' && followsAdd(tokens, i) && !followsComma)
      return next !== undefined && !isLetter(next.text) && (isListed(next) || isNounBeforeName(tokens, i + 1));
    if (!added.includes(text)) return false;
    if (isNumberWord(text)) return !known.some(isNumberWord);
    if (isDigits(text)) return Number(text) <= known.length && !known.some(isDigits) && !isAfterNoun(tokens, i);
    if (FUNCTION_WORDS.has(word) || isAdverb(text)) return true;
    if (STEP_WORDS.has(word) && isWord(text) && added.length > 1 && !hasWordNames) return true;
    const newNeighbors = [previous, next].flatMap((neighbor) => added.filter((name) => name === neighbor?.text));
    if (NOUNS.includes(word)) return newNeighbors.length > 0 || previous?.word === 'a';
    return isLowercaseWord(text) && !hasWordNames && !newNeighbors.every(isLowercaseWord);
  });
  return stray === undefined ? '' : `“${valueForErrorMessage(stray.text)}” doesn’t look like a new server’s name.`;
}

export const followsAdd = (tokens: readonly Token[], position: number): boolean =>
  /^adds?$/.test(tokens[position - 1]?.word ?? '');

const isAfterNoun = (tokens: readonly Token[], position: number): boolean =>
  SERVER_NOUNS.some((noun) => [noun, `${noun}s`].includes(tokens[position - 1]?.word ?? ''));

const isNounBeforeName = (tokens: readonly Token[], position: number): boolean =>
  isAfterNoun(tokens, position + 1) && ![undefined, 'as', 'at', 'by', 'through'].includes(tokens[position + 1]?.word);
