/** Looking for words: what was typed, whether a text has it, and where it stands there. */

/** What was typed, word by word, in small letters. */
export const searchTermsOf = (text: string): readonly string[] => text.toLowerCase().split(/\s+/).filter(Boolean);

/** Every word is found somewhere in these. */
export function containsAllTerms(texts: readonly string[], terms: readonly string[]): boolean {
  const said = texts.join('\n');
  return terms.every((term) => compiled(patternOf(term)).test(said));
}

/** A text cut where the words begin and end. */
export function splitAtMatches(
  text: string,
  terms: readonly string[],
): readonly { readonly text: string; readonly hit: boolean }[] {
  if (terms.length === 0) return [{ text, hit: false }];
  // Split by a group that is captured: hits stand at odd places.
  return text
    .split(new RegExp(`(${terms.map(patternOf).join('|')})`, 'gu'))
    .map((piece, i) => ({ text: piece, hit: i % 2 === 1 }))
    .filter((piece) => piece.text !== '');
}

/** The same words in the same order, one name of a thing: "up to date" is "Up-to-date", and "quorums" is "quorum". */
export const isSamePhrase = (text: string, terms: readonly string[]): boolean => isLike(text, terms, '^', '$');

/** The text begins with these words, the last of which may not be finished. */
export const startsWithTerms = (text: string, terms: readonly string[]): boolean => isLike(text, terms, '^', '');

/** The same, and all of them are whole. */
export const startsWithWholeTerms = (text: string, terms: readonly string[]): boolean =>
  isLike(text, terms, '^', '(?![\\p{L}\\p{N}])');

const isLike = (text: string, terms: readonly string[], from: string, to: string): boolean =>
  terms.length > 0 && compiled(from + terms.map(patternOf).join('[\\s‐‑-]+') + to).test(text);

/** A search asks hundreds of texts for the same words. */
const patterns = new Map<string, RegExp>();
function compiled(pattern: string): RegExp {
  const known = patterns.get(pattern) ?? new RegExp(pattern, 'u');
  patterns.set(pattern, known);
  return known;
}

/**
 * A word is found where a word begins, also within `commitIndex`: "lease" is not in "release". Capitals, hyphens, the
 * kind of apostrophe, singular and plural make no difference.
 */
function patternOf(term: string): string {
  const [stem, ending] = withoutNumber(term);
  const [first = '', ...rest] = [...stem];
  const begins = /[\p{L}\p{N}]/u.test(first)
    ? `(?:(?<![\\p{L}\\p{N}])${anyCase(first)}|(?<=\\p{Ll})${literally(first.toUpperCase())})`
    : anyCase(first);
  return begins + rest.map(anyCase).join('') + ending;
}

/** A word without what says one or many, and the endings that may stand there. */
function withoutNumber(word: string): readonly [stem: string, ending: string] {
  if (/[^aeiou\W]ies$/.test(word)) return [word.slice(0, -3), '(?:y|ies)'];
  if (/\w[^aeiou\W]y$/.test(word)) return [word.slice(0, -1), '(?:y|ies)'];
  if (/\w(s|x|z|ch|sh)es$/.test(word)) return [word.slice(0, -2), '(?:es?)?'];
  if (/\w\w[^s\W\d]s$/.test(word)) return [word.slice(0, -1), 's?'];
  return [word, /\p{L}$/u.test(word) ? '(?:e?s(?!\\p{L}))?' : ''];
}

function anyCase(letter: string): string {
  if (/[-‐‑]/.test(letter)) return '[\\s‐‑-]?';
  if (/['’]/.test(letter)) return "['’]";
  const capital = letter.toUpperCase();
  return capital === letter ? literally(letter) : `[${letter}${capital}]`;
}

const literally = (letter: string): string => letter.replace(/[.*+?^${}()|[\]\\/]/, '\\$&');
