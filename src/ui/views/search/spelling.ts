/** Spelling correction: replaces an unknown word with the closest word in the index. */
import { containsAllTerms } from '../../components/text/text-search.ts';
import { editDistance } from '../../../formats/scenario/values/suggestions.ts';

const MAX_SUGGESTIONS = 3;
const MIN_LENGTH_FOR_TWO_TYPOS = 8;
const SUGGESTION_LETTERS_PER_TYPO = 3;
const MAX_SUGGESTION_QUERY_LENGTH = 40;

export interface Speller {
  /** Returns the closest known word, or the term itself if it is known or nothing is close. */
  correct(term: string): string;
  /** Returns the names closest to the query, or an empty list if none is close. */
  suggest(query: string): readonly string[];
}

/** `names` are the terms that may be suggested. `texts` supply the known words, and earlier texts win ties. */
export function createSpeller(names: readonly string[], texts: readonly string[]): Speller {
  const corpus = [...new Set(texts)].join('\n');
  const knownWords = [...new Set(corpus.toLowerCase().match(/\p{L}{3,}/gu))];
  const distance = (a: string, b: string) => editDistance(a.toLowerCase(), b.toLowerCase());
  const nearestOf = (words: readonly string[], query: string, maxDistance: number) =>
    words
      .filter((word) => Math.abs(word.length - query.length) <= maxDistance)
      .map((word) => ({ word, distance: distance(query, word) }))
      .filter(({ distance }) => distance <= maxDistance)
      .sort((a, b) => a.distance - b.distance)
      .map(({ word }) => word);
  return {
    correct(term) {
      if (!/^\p{L}{4,40}$/u.test(term) || containsAllTerms([corpus], [term])) return term;
      return nearestOf(knownWords, term, term.length < MIN_LENGTH_FOR_TWO_TYPOS ? 1 : 2)[0] ?? term;
    },
    suggest(query) {
      const nearbyNames = nearestOf(
        names,
        query.slice(0, MAX_SUGGESTION_QUERY_LENGTH),
        Math.max(1, Math.floor(query.length / SUGGESTION_LETTERS_PER_TYPO)),
      );
      return [...new Set(nearbyNames)].slice(0, MAX_SUGGESTIONS);
    },
  };
}
