/**
 * Text search: splits a query into terms (words, not Raft terms), tests whether a text matches, and locates matches.
 */

/** Splits a query into lowercase words. */
export const searchTermsOf = (text: string): readonly string[] => text.toLowerCase().split(/\s+/).filter(Boolean);

/** Whether every term occurs in at least one of the texts. */
export function containsAllTerms(texts: readonly string[], terms: readonly string[]): boolean {
  const joinedText = texts.join('\n');
  return terms.every((term) => phraseRegExp([term], '', '').test(joinedText));
}

/** Splits a text into pieces that alternate between matches and other text. */
export function splitAtMatches(
  text: string,
  terms: readonly string[],
): readonly { readonly text: string; readonly isMatch: boolean }[] {
  if (terms.length === 0) return [{ text, isMatch: false }];
  // Splitting at a capturing group puts the matches at the odd positions.
  return text
    .split(new RegExp(`(${terms.map(patternOf).join('|')})`, 'gu'))
    .map((piece, i) => ({ text: piece, isMatch: i % 2 === 1 }))
    .filter((piece) => piece.text !== '');
}

/**
 * Whether the terms match the whole text, in order. For example, "up to date" matches "Up-to-date", and "quorums"
 * matches "quorum".
 */
export const isSamePhrase = (text: string, terms: readonly string[]): boolean => matchesPhrase(text, terms, '^', '$');

/** Whether the text starts with the terms. The last term may be an incomplete word. */
export const startsWithTerms = (text: string, terms: readonly string[]): boolean => matchesPhrase(text, terms, '^', '');

/** Whether the text starts with the terms, as complete words. */
export const startsWithWholeTerms = (text: string, terms: readonly string[]): boolean =>
  matchesPhrase(text, terms, '^', '(?![\\p{L}\\p{N}])');

const matchesPhrase = (text: string, terms: readonly string[], prefix: string, suffix: string): boolean =>
  terms.length > 0 && phraseRegExp(terms, prefix, suffix).test(text);

/** Compiled patterns are cached, because one search tests hundreds of texts for the same terms. */
const patterns = new Map<string, RegExp>();
function phraseRegExp(terms: readonly string[], prefix: string, suffix: string): RegExp {
  const key = [prefix, ...terms, suffix].join('\n');
  const regExp = patterns.get(key) ?? new RegExp(prefix + terms.map(patternOf).join('[\\s‐‑-]+') + suffix, 'u');
  patterns.set(key, regExp);
  return regExp;
}

/**
 * Builds the pattern for a term. A term matches only at the start of a word or of a camelCase part, so "index" is found
 * in `commitIndex`, but "lease" isn't found in "release". Case, hyphens, apostrophe style and plural endings are
 * ignored.
 */
function patternOf(term: string): string {
  const [stem, ending] = splitPluralEnding(term);
  const [firstLetter = '', ...otherLetters] = [...stem];
  const wordStart = /[\p{L}\p{N}]/u.test(firstLetter)
    ? `(?:(?<![\\p{L}\\p{N}])${lenientPatternOf(firstLetter)}|(?<=\\p{Ll})${escapeRegExp(firstLetter.toUpperCase())})`
    : lenientPatternOf(firstLetter);
  return wordStart + otherLetters.map(lenientPatternOf).join('') + ending;
}

/** Splits a word into its stem and a pattern that matches its singular and plural endings. */
function splitPluralEnding(word: string): readonly [stem: string, ending: string] {
  if (/[^aeiou\W]ies$/.test(word)) return [word.slice(0, -3), '(?:y|ies)'];
  if (/\w[^aeiou\W]y$/.test(word)) return [word.slice(0, -1), '(?:y|ies)'];
  if (/\w(s|x|z|ch|sh)es$/.test(word)) return [word.slice(0, -2), '(?:es?)?'];
  if (/\w\w[^s\W\d]s$/.test(word)) return [word.slice(0, -1), 's?'];
  return [word, /\p{L}$/u.test(word) ? '(?:e?s(?!\\p{L}))?' : ''];
}

function lenientPatternOf(letter: string): string {
  if (/[-‐‑]/.test(letter)) return '[\\s‐‑-]?';
  if (/['’]/.test(letter)) return "['’]";
  const capital = letter.toUpperCase();
  return capital === letter ? escapeRegExp(letter) : `[${letter}${capital}]`;
}

const escapeRegExp = (letter: string): string => letter.replace(/[.*+?^${}()|[\]\\/]/, '\\$&');
