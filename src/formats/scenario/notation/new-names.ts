/** Any word can name a new server, so this finds the words in a list of servers that were not meant as names. */
import { valueForErrorMessage } from '../../../sim/util/validation.ts';
import { nameKey, type ServerNames } from '../../server-names.ts';
import { SERVER_NOUNS } from './server-slots.ts';
import { STEP_PHRASES } from './step-phrases.ts';
import { wordsOf } from './patterns.ts';
import type { Token } from './tokens.ts';
import { INTEGER } from './value-slots.ts';

const NOUNS: readonly string[] = [...SERVER_NOUNS, 'host', 'instance', 'machine'];
const COMMON_WORDS: ReadonlySet<string> = new Set([
  ...STEP_PHRASES.flatMap(({ patterns }) => patterns.flatMap(wordsOf)).filter(({ length }) => length > 1),
  ...NOUNS.map((noun) => `${noun}s`),
  ...'also another back both but except instead later more now or some then too total'.split(' '),
]);

const isLetter = (text: string): boolean => /^\p{L}$/u.test(text);
const isDigits = (text: string): boolean => /^\d+$/.test(text);
const isWord = (text: string): boolean => /^\p{L}{2,}$/u.test(text);
const isLowercaseWord = (text: string): boolean => /^\p{Ll}{2,}$/u.test(text);
const numberOf = (text: string): number | undefined =>
  INTEGER.read([{ text, word: text.toLowerCase() }], 0, {})[0]?.[0] as number | undefined;
const isNumberWord = (text: string): boolean => isWord(text) && numberOf(text) !== undefined;

/** For `servers: …`. Returns '' unless the first or the last of the names seems to be the number of servers. */
export function countProblem(names: ServerNames): string {
  const [number, otherNumber] = names.filter((name) => numberOf(name) !== undefined);
  if (number === undefined || otherNumber !== undefined || names.length === 1) return '';
  const count = numberOf(number)!;
  const isCount = count > 0 && (number === names[0] || count === names.length - 1);
  return isCount ? `Give either the number of servers, as in “servers: ${count}”, or only their names.` : '';
}

/** For `servers: …`. Returns '' if all of the names seem to be meant as names. */
export function firstNamesProblem(names: ServerNames): string {
  const stray = names.find((name) => COMMON_WORDS.has(name.toLowerCase()) && !NOUNS.includes(name));
  return stray === undefined || names.every(isWord)
    ? ''
    : `“${stray}” doesn’t look like a server’s name. Write only the names, as in “servers: A B C”.`;
}

/** For a step that adds the servers `added`. Returns '' if all of them seem to be meant as names. */
export function newNamesProblem(tokens: readonly Token[], added: readonly string[], known: ServerNames): string {
  const isListed = (token: Token | undefined): token is Token =>
    token !== undefined && [...added, ...known].some((name) => nameKey(name) === nameKey(token.text));
  const stray = tokens.find(({ text, word, followsComma }, i) => {
    const previous = followsComma ? undefined : tokens[i - 1];
    const next = tokens[i + 1]?.followsComma ? undefined : tokens[i + 1];
    if (word === 'a' && /^adds?$/.test(previous?.word ?? ''))
      return next !== undefined && !isLetter(next.text) && (isListed(next) || isNounBeforeName(tokens, i + 1));
    if (!added.includes(text)) return false;
    if (isNumberWord(text)) return !known.some(isNumberWord);
    if (isDigits(text)) return Number(text) <= known.length && !known.some(isDigits) && !isAfterNoun(tokens, i);
    if (COMMON_WORDS.has(word) && !NOUNS.includes(word)) return true;
    const neighbors = [previous, next].filter(isListed).map((neighbor) => neighbor.text);
    if (NOUNS.includes(word) && neighbors.some((neighbor) => added.includes(neighbor))) return true;
    return isLowercaseWord(text) && !known.some(isLowercaseWord) && !neighbors.every(isLowercaseWord);
  });
  return stray === undefined ? '' : `“${valueForErrorMessage(stray.text)}” doesn’t look like a new server’s name.`;
}

const isAfterNoun = (tokens: readonly Token[], position: number): boolean =>
  SERVER_NOUNS.some((noun) => [noun, `${noun}s`].includes(tokens[position - 1]?.word ?? ''));

const isNounBeforeName = (tokens: readonly Token[], position: number): boolean =>
  isAfterNoun(tokens, position + 1) && ![undefined, 'as', 'at', 'by', 'through'].includes(tokens[position + 1]?.word);
