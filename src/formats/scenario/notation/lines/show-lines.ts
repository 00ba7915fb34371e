/** Reads and prints the names of a `show:` line. `../../file/show.ts` decides whether they are known. */
import { SHOW_LIMITS } from '../../figure-content.ts';
import { entryShowName, findShowTopic, indexInShowName } from '../../show-names.ts';
import { quote, type Token, tokenize } from '../source/tokens.ts';

/** As in "append entries" or "pre votes". */
const MAX_WORDS_IN_NAME = 2;
const INDEXES = /^([1-9]\d{0,8})(?:[-–]([1-9]\d{0,8}))?$/;

export function readShowNames(tokens: readonly Token[]): readonly string[] {
  const names: string[] = [];
  let isAboutEntries = false;
  for (let i = 0; i < tokens.length; i++) {
    const { word, text } = tokens[i]!;
    const next = tokens[i + 1];
    const isRange = next?.word === 'to' && tokens[i + 2] !== undefined;
    const [, first, last = first] = INDEXES.exec(isRange ? `${text}-${tokens[i + 2]!.text}` : text) ?? [];
    if (word === 'and') continue;
    if (isAboutEntries && Number(first) <= Number(last)) {
      // One name too many is enough for the schema to report.
      const length = Math.min(Number(last) - Number(first), SHOW_LIMITS.names) + 1;
      names.push(...Array.from({ length }, (_, n) => entryShowName(Number(first) + n)));
      if (isRange) i += 2;
      continue;
    }
    isAboutEntries = /^entr(y|ies)$/.test(word) && INDEXES.test(next?.text ?? '');
    if (isAboutEntries) continue;
    const length = lengthOfName(tokens.slice(i, i + MAX_WORDS_IN_NAME + 1));
    names.push(
      tokens
        .slice(i, i + length)
        .map((token) => token.text)
        .join(''),
    );
    i += length - 1;
  }
  return names;
}

/** The number of tokens in the name that these start with. */
function lengthOfName([first, second, third]: readonly Token[]): number {
  if (third !== undefined && (second!.word === '=' || second!.word === '+')) return 3;
  if (!second?.word || second.followsComma) return 1;
  const joined = first!.text + second.text;
  return findShowTopic(joined) !== undefined || /^c\d+$/i.test(joined) ? MAX_WORDS_IN_NAME : 1;
}

const readsBack = (name: string): boolean => !/[#:：]/.test(name) && readShowNames(tokenize(name)).join('\n') === name;

/** Returns no line if there are no names. */
export const showLines = (names: readonly string[] = []): readonly string[] =>
  names.length === 0
    ? []
    : [`show: ${names.map((name) => (indexInShowName(name) || readsBack(name) ? name : quote(name))).join(', ')}`];
